/** The binomial coefficient: `n` choose `k`, for 0 ≤ k ≤ n. */
export function binomial(n: number, k: number): bigint {
  let ways = 1n;
  for (let i = 1; i <= k; i++) ways = (ways * BigInt(n - k + i)) / BigInt(i);
  return ways;
}

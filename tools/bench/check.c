/*
 * A yardstick for `sameview check`: the same checks of a chain of crashes in plain C. It reads only
 * NDJSON as `generate` spells it, for n <= 32 and two values, and explains nothing.
 */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef struct {
  unsigned ones, faulty, reached[32];
  int round[32], witness;
} Execution;

static int n, f, rounds;
static long links = -1;

static inline void demand(int holds) {
  if (holds) return;
  printf("rejected: execution %ld\n", links + 1);
  exit(1);
}

#define SKIP(text) (memcmp(at, text, sizeof text - 1) == 0 && (at += sizeof text - 1))

static inline int number(const char **at, int least, int most) {
  int value = 0;
  demand(**at >= '0' && **at <= '9');
  while (**at >= '0' && **at <= '9' && value <= most) value = 10 * value + *(*at)++ - '0';
  demand(value >= least && value <= most);
  return value;
}

static void parse(const char *at, Execution *it) {
  it->ones = it->faulty = 0;
  demand(SKIP("{\"inputs\":\""));
  for (int p = 0; p < n; p++, at++) {
    demand(*at == '0' || *at == '1');
    it->ones |= (unsigned)(*at - '0') << p;
    it->round[p] = INT_MAX;
    it->reached[p] = 0;
  }
  demand(SKIP("\""));
  if (SKIP(",\"crashes\":[")) {
    int crashes = 0;
    do {
      demand(++crashes <= f && SKIP("{\"process\":"));
      int p = number(&at, 0, n - 1);
      demand(!(it->faulty >> p & 1) && SKIP(",\"round\":"));
      it->faulty |= 1u << p;
      it->round[p] = number(&at, 1, rounds);
      demand(SKIP(",\"reaches\":["));
      for (int more = *at != ']'; more; more = SKIP(",")) {
        int q = number(&at, 0, n - 1);
        demand(q != p && !(it->reached[p] >> q & 1));
        it->reached[p] |= 1u << q;
      }
      demand(SKIP("]}"));
    } while (SKIP(","));
    demand(SKIP("]"));
  }
  it->witness = SKIP(",\"witness\":") ? number(&at, 0, n - 1) : -1;
  demand(SKIP("}\n"));
}

static inline unsigned sent(const Execution *it, int p, int round) {
  return round < it->round[p] ? ~0u : round == it->round[p] ? it->reached[p] : 0;
}

/* The processes whose views differ, as in src/kernel/chain/difference.ts. */
static unsigned difference(const Execution *a, const Execution *b) {
  unsigned differ = a->ones ^ b->ones, changed = 0;
  for (int p = 0; p < n; p++)
    changed |= (unsigned)(a->round[p] != b->round[p] || a->reached[p] != b->reached[p]) << p;
  for (int round = 1; round <= rounds; round++) {
    unsigned before = differ;
    for (unsigned rest = changed | before; rest; rest &= rest - 1) {
      int p = __builtin_ctz(rest);
      unsigned one = sent(a, p, round), other = sent(b, p, round);
      differ |= before >> p & 1 ? one | other : one ^ other;
    }
  }
  return differ;
}

int main(int count, char **words) {
  static char room[1 << 18], line[1 << 14];
  static Execution two[2];
  FILE *file = count == 2 ? fopen(words[1], "r") : NULL;
  demand(file && setvbuf(file, room, _IOFBF, sizeof room) == 0 && fgets(line, 200, file));
  const char *model = strstr(line, "{\"n\"");
  demand(model && sscanf(model, "{\"n\":%d,\"f\":%d,\"rounds\":%d", &n, &f, &rounds) == 3);
  demand(n >= 1 && n <= 32);
  for (; fgets(line, sizeof line - 16, file); links++) {
    Execution *a = &two[links & 1], *b = &two[~links & 1];
    parse(line, b);
    if (links < 0) demand(!b->ones && !b->faulty);
    else demand(b->witness >= 0 && !((a->faulty | b->faulty | difference(a, b)) >> b->witness & 1));
  }
  demand(two[links & 1].ones == ~0u >> (32 - n) && !two[links & 1].faulty);
  printf("accepted: %ld links\n", links);
}

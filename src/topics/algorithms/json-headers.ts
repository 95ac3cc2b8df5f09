/** The headers of the JSON documents about algorithms, which `sameview schema` describes. */
export const REFUTATION = { format: 'sameview/refutation', version: 1 } as const;
export const RUN_RESULT = { format: 'sameview/run-result', version: 1 } as const;
export const VALENCE = { format: 'sameview/valence', version: 1 } as const;

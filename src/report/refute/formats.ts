/** How the documents about algorithms begin. `sameview schema` describes them. */
export const REFUTATION = { format: 'sameview/refutation', version: 1 } as const;
export const RUN_RESULT = { format: 'sameview/run-result', version: 1 } as const;

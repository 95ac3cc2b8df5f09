export const rounds = (_n: number, f: number) => f;
export const init = (_p: number, _n: number, _f: number, input: 0 | 1) => input;
export const send = (own: 0 | 1) => own;
export const receive = (own: 0 | 1) => own;
export const decide = (own: 0 | 1) => own;

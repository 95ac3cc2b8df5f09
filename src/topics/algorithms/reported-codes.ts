import { CODES as CORE_CODES, type Code } from '../../support/input/codes.js';
import { ALGORITHM_CODES, type AlgorithmCode } from './codes.js';

/** A code that testing an algorithm can report. */
export type ReportedCode = Code | AlgorithmCode;

/** The meaning of each code that testing an algorithm can report. */
export const CODES: Readonly<Record<ReportedCode, string>> = { ...CORE_CODES, ...ALGORITHM_CODES };

import type { AlgorithmFault } from '../../algorithms/algorithm/fault.js';

/** Python's built-in types. An attribute that the student's own class lacks is a mistake. */
const PYTHON_TYPES =
  'int|float|bool|complex|str|bytes|bytearray|list|tuple|range|dict|set|frozenset|Counter|' +
  'Random|Fraction|collections\\.\\w+';

/** The built-ins that Python has gained since 3.9, which is the oldest version that can be used. */
const NEWER_PYTHON_BUILT_INS =
  'aiter|anext|frozendict|sentinel|(?:Base)?ExceptionGroup|EncodingWarning|PythonFinalizationError';

/** How Node and Python report syntax, a built-in or a member of a module that they do not have. */
const MISSING_FEATURES: readonly RegExp[] = [
  /\bSyntaxError\b/,
  /TypeError: .*(?:[.)]\w+|\.\w+\)) is not a (?:function|constructor)/,
  /ReferenceError: [A-Z]\w*[a-z]\w* is not defined/,
  /AttributeError: module '[\w.]+' has no attribute/,
  new RegExp(`AttributeError: (?:type object )?'(?:${PYTHON_TYPES})' (?:object )?has no attribute`),
  new RegExp(`NameError: name '(?:${NEWER_PYTHON_BUILT_INS})' is not defined`),
  /ImportError: cannot import name/,
  /TypeError: .*\(\) (?:takes no keyword arguments|got an unexpected keyword argument)/,
  /TypeError: unsupported operand type\(s\) for \|: '(?:type|types\.GenericAlias)'/,
];

/** Whether a program may only fail because the grader has an older Node or Python. */
export function mayNeedNewerRuntime(fault: AlgorithmFault): boolean {
  if (fault.code === 'algorithm.unloadable' && fault.isSyntaxError) return true;
  const error = errorIn(fault);
  return error !== undefined && MISSING_FEATURES.some((pattern) => pattern.test(error));
}

function errorIn(fault: AlgorithmFault): string | undefined {
  switch (fault.code) {
    case 'algorithm.threw':
      return fault.error;
    case 'algorithm.rounds':
      return fault.found;
    case 'algorithm.size':
    case 'algorithm.unloadable':
      return fault.reason;
    default:
      return undefined;
  }
}

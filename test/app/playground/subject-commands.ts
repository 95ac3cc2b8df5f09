import { optionFlags } from '../../../src/app/playground/options/declared.js';
import { SubjectCommands } from '../../../src/app/playground/result/drawing.js';
import { declaredProgram } from '../../../tools/build/program.js';

export const subjects = new SubjectCommands(optionFlags(await declaredProgram()));

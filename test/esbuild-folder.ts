/*
 * A setup file. esbuild keeps the working directory in which it is first loaded, and finds no file
 * once that is deleted. So a worker loads it before any test changes to a temporary folder.
 */
import 'esbuild';

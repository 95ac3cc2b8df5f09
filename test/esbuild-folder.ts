/*
 * A setup file for the tests and tools that call esbuild themselves. By default, it works in the
 * folder in which it was first loaded, so a worker loads it before any test changes its folder.
 */
import 'esbuild';

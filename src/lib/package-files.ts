import { join } from 'node:path';

/** This code runs from `src/lib` in a checkout, `dist/src/lib` in the benchmarks, and `dist/bundle` in the packages. */
const root = import.meta.dirname.replace(/[\\/]((dist[\\/])?src[\\/]lib|dist[\\/]bundle)$/, '');

/**
 * Returns the absolute path of a file that is shipped with the code, given its path in the checkout. Add new files to
 * `files` in package.json.
 */
export function locatePackageFile(...path: string[]): string {
  return join(root, ...path);
}

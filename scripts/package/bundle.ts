/**
 * Bundles the command line and the library with their dependencies. Loading thousands of small modules is slow, and npm
 * would install them without our `overrides`.
 */
import { cpSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build, type InputOptions } from 'rolldown';
import { writeCredits } from './credits.ts';

/**
 * Packages that stay in `node_modules`, with the files that they need at run time. Each must be in `dependencies`. The
 * LGPL requires that users can replace openpgp.
 */
export const separatePackages = {
  openpgp: ['package.json', 'LICENSE', 'dist/node/openpgp.mjs'],
};

/** A warning, such as an unresolved import, would otherwise surface only when a user runs that code. */
export const failOnWarnings = {
  onLog: (level, log, handle) => handle(level === 'warn' ? 'error' : level, log),
  // This warning depends on the load of the machine.
  checks: { bundlerTimings: false },
} satisfies InputOptions;

/**
 * Copies the addons of better-sqlite3, which looks for them in `../prebuilds`. If it were a dependency instead, `npm ci`
 * would run node-gyp in users' projects, which needs Python and make. Windows is supported only through WSL.
 */
export function copySqliteAddons(checkout: string, folder: string): void {
  cpSync(join(checkout, 'node_modules', 'better-sqlite3', 'prebuilds'), folder, {
    recursive: true,
    filter: (path) => !basename(path).startsWith('win32-'),
  });
}

/**
 * Writes the entry points and their credits to `folder`, and further files for the code that is imported on demand. Nothing
 * is minified, so stack traces have the real function names, and a comment above each module names its source file.
 */
export async function writeBundle(checkout: string, folder: string): Promise<void> {
  const { output } = await build({
    cwd: checkout,
    input: {
      // As a file of its own, it runs before an old Node fails to parse the library.
      'check-node': './bin/check-node.js',
      index: './src/index.ts',
      main: './src/cli/main.ts',
      launcher: './src/cli/launcher.ts',
    },
    platform: 'node',
    // As in Node, so that packages with two builds, such as graphql, are included once.
    resolve: { conditionNames: ['module-sync', 'node', 'default'] },
    external: Object.keys(separatePackages),
    ...failOnWarnings,
    output: {
      dir: folder,
      // An ES module that imports node:http, for example, also loads Node's fetch and WebSocket.
      format: 'cjs',
      strict: true,
      entryFileNames: '[name].cjs',
      // Without hashes, the files keep their entries in the compile cache from one build to the next.
      chunkFileNames: '[name].cjs',
      keepNames: true,
      minifyInternalExports: false,
      comments: { legal: true, annotation: false, jsdoc: false },
    },
  });
  const modules = output.flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
  writeCredits(checkout, folder, modules);
}

/** Bundles the command line and its dependencies, because loading thousands of small modules is slow. */
import { join } from 'node:path';
import { build } from 'rolldown';

/**
 * Packages that stay in `node_modules`, with the files that they need at run time. better-sqlite3 finds its addon by
 * path, and the LGPL requires that users can replace openpgp.
 */
export const separatePackages = {
  'better-sqlite3': ['package.json', 'LICENSE', 'lib', 'prebuilds/linux-x64.node'],
  openpgp: ['package.json', 'LICENSE', 'dist/node/openpgp.mjs'],
};

/**
 * Writes `main.cjs` to `folder`, and further files for the code that is imported on demand. Nothing is minified, so
 * stack traces have the real function names, and a `//#region` comment above each module names its source file.
 *
 * @returns The absolute paths of the modules in the bundle.
 */
export async function writeBundle(checkout: string, folder: string): Promise<string[]> {
  const { output } = await build({
    cwd: checkout,
    input: join(checkout, 'src', 'cli', 'main.ts'),
    platform: 'node',
    // As in Node, so that packages with two builds, such as graphql, are included once.
    resolve: { conditionNames: ['module-sync', 'node', 'default'] },
    external: Object.keys(separatePackages),
    // A warning, such as an unresolved import, would otherwise surface only when a user runs that code.
    onLog: (level, log, handle) => handle(level === 'warn' ? 'error' : level, log),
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
  return output.flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
}

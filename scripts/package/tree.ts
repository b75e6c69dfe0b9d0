/** Assembles the files that the Debian package and the container image share. */
import { cpSync, globSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { readBundledPackages } from '../bundled-packages.ts';
import { run } from './programs.ts';
import { addRuntime, runtimePath } from './runtime.ts';

/** The root of the checkout. */
export const checkout = join(import.meta.dirname, '..', '..');
/** Where the application is installed. */
export const applicationPath = '/usr/lib/template-hub';

const shipped = ['bin', 'dist', 'clusters.schema.json', 'schema.graphql', 'LICENSE'];
/** Files that no package needs at run time. READMEs stay, because some contain the only copy of a license. */
const unusedInPackages = [
  '{test,tests,spec,integration,benchmark,benchmarks,example,examples,docs}',
  '{CHANGELOG,Changelog,History,HISTORY}.md',
];
/** Hidden files, TypeScript and source maps. */
const unusedName = /^\.|\.([cm]?ts|map)$/;
const unused = [
  'node_modules/{@types,node-addon-api}',
  'node_modules/pino/index.html',
  'node_modules/better-sqlite3/{binding.gyp,deps,src,prebuilds/!(linux-x64.node)}',
  'node_modules/@prisma/client/{generator-build,scripts}',
  'node_modules/@prisma/client/runtime/*{cockroachdb,mysql,sqlserver,compiler_fast,edge}*',
  'node_modules/@prisma/client/runtime/query_compiler*.js',
  'node_modules/@graphql-yoga/render-graphiql/cjs',
  'node_modules/openpgp/dist/{!(node),node/!(openpgp.mjs)}',
];

/** Writes the built application, its dependencies and Node below `root`, at their installed paths. */
export async function writeTree(root: string, scratch: string): Promise<void> {
  const target = join(root, applicationPath);
  const packages = [...readBundledPackages(checkout).keys()];
  for (const path of [...shipped, ...packages])
    cpSync(join(checkout, path), join(target, path), {
      recursive: true,
      force: false,
      filter: (source) => !unusedName.test(basename(source)),
    });
  for (const path of packages) remove(unusedInPackages, join(target, path));
  remove(unused, target);
  run('find', [target, '-type', 'd', '-empty', '-delete']);

  const { name, version, license, type, config } = manifest;
  writeFileSync(join(target, 'package.json'), JSON.stringify({ name, version, license, type, config }));
  // Hints name the command after the path that started it.
  symlinkSync('template-hub.js', join(target, 'bin', 'template-hub'));
  await addRuntime(join(root, runtimePath), scratch);

  // The modes must not depend on the checkout's umask or on the archives that the files came from.
  run('chmod', ['-R', 'a-x,u=rwX,go=rX', root]);
  run('chmod', ['755', join(root, runtimePath, 'bin', 'node')]);
}

function remove(patterns: readonly string[], cwd: string): void {
  for (const path of globSync(patterns, { cwd })) rmSync(join(cwd, path), { recursive: true, force: true });
}

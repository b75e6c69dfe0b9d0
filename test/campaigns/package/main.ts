/**
 * `npm run -s package:check`: builds the package, installs it into an empty prefix and runs it. Prints
 * `PACKAGE ok` on success. This takes minutes, so it is part of `.ci/run` but not of `npm test`.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { z } from 'zod';

const root = join(import.meta.dirname, '..', '..', '..');
const folder = mkdtempSync(join(tmpdir(), 'hub-package-'));
const prefix = join(folder, 'prefix');
const installed = join(prefix, 'lib', 'node_modules', 'template-hub');
/** PATH without the checkout's tools. The current Node comes first, because the system's may be too old. */
const searchPath = [
  dirname(process.execPath),
  ...(process.env['PATH'] ?? '').split(delimiter).filter((path) => !path.includes('node_modules')),
].join(delimiter);

const settledSchema = z.object({ originals: z.int().positive(), replicas: z.int().positive() });
const statsSchema = z.object({
  totalTemplates: z.int(),
  originalTemplates: z.int(),
  replicaTemplates: z.int(),
});

try {
  check();
  process.stdout.write('PACKAGE ok\n');
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function check(): void {
  run('npm', ['run', 'package', '--', folder], root);
  const [file] = readdirSync(folder).filter((name) => name.endsWith('.tgz'));
  if (file === undefined) fail('npm run package wrote no package');
  const install = ['install', '--global', '--prefix', prefix, '--offline', '--no-audit', '--no-fund'];
  run('npm', [...install, '--loglevel=error', join(folder, file)], folder);
  checkDependencyTree();
  for (const command of ['hub', 'template-hub']) run(join(prefix, 'bin', command), ['--version'], folder);
  tryDemo();
  const library =
    "const { openStore } = await import('template-hub'); await (await openStore({ url: 'file:hub.db' })).close();";
  run(process.execPath, ['--input-type=module', '--eval', library], join(prefix, 'lib'));
}

/** Checks that the package has no build tools and only one copy of better-sqlite3. */
function checkDependencyTree(): void {
  const absent = ['prisma', '@prisma/dev', 'typescript', 'vitest', 'elkjs'].map(
    (name) => `node_modules/${name}`,
  );
  for (const name of [...absent, 'node_modules/@prisma/adapter-better-sqlite3/node_modules', 'test', 'bench'])
    if (existsSync(join(installed, name))) fail(`The package must not contain ${name}`);
}

function tryDemo(): void {
  const program = join(prefix, 'bin', 'template-hub');
  const dataDir = join(folder, 'demo');
  mkdirSync(dataDir);
  const demo = ['demo', '--exit-when-settled', '--json', '--port', '0', '--data-dir', dataDir];
  const settled = settledSchema.parse(JSON.parse(run(program, demo, folder)));
  const database = `file:${join(dataDir, 'template-hub.db')}`;
  const stats = statsSchema.parse(
    JSON.parse(run(program, ['stats', '--json', '--database', database], folder)),
  );
  if (stats.originalTemplates !== settled.originals || stats.replicaTemplates !== settled.replicas)
    fail(`demo and stats disagree: ${JSON.stringify({ settled, stats })}`);
}

function run(command: string, args: readonly string[], cwd: string): string {
  const { HOME = folder, NODE_EXTRA_CA_CERTS } = process.env;
  const environment = { PATH: searchPath, HOME, ...(NODE_EXTRA_CA_CERTS && { NODE_EXTRA_CA_CERTS }) };
  const { status, stdout, stderr, error } = spawnSync(command, args, {
    cwd,
    env: environment,
    encoding: 'utf8',
    timeout: 600_000,
    killSignal: 'SIGKILL',
  });
  if (status === 0) return stdout;
  return fail(`${command} ${args.join(' ')}: ${error?.message ?? status}\n${stdout}${stderr}`);
}

function fail(reason: string): never {
  throw new Error(reason);
}

/**
 * Generates both Prisma clients (with Pothos' types), and the schema as a type for gql.tada: `npm run generate`.
 * Skips output that is up to date, unless `--force` is given.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { isStale } from './is-stale.ts';
import { describeProcessFailure } from './process-failure.ts';
import { schemaFile, writeInputTypes, writeSchemaType } from './schema-type.ts';

const root = join(import.meta.dirname, '..');
const environment = {
  ...process.env,
  PATH: `${join(root, 'node_modules', '.bin')}${delimiter}${process.env['PATH'] ?? ''}`,
  PRISMA_HIDE_UPDATE_MESSAGE: '1',
  CHECKPOINT_DISABLE: '1',
};

const models = join(root, 'prisma', 'models');
const generated = join(root, 'prisma', 'generated');

const isAll = process.argv.includes('--force');
const modelFiles = readdirSync(models).map((file) => join(models, file));
const outputs = [join(generated, 'table-names.ts'), join(generated, 'postgresql', 'client.ts')];
if (isAll || outputs.some((output) => isStale(output, modelFiles))) {
  process.stderr.write('Generating the database clients...\n');
  rmSync(generated, { recursive: true, force: true });
  for (const provider of ['sqlite', 'postgresql']) generate(provider);
}
for (const client of ['cli', 'dashboard']) {
  const folder = join(root, 'src', client, 'generated');
  if (isAll || isStale(join(folder, 'introspection.ts'), [schemaFile])) await writeSchemaType(folder);
}
const dashboard = join(root, 'src', 'dashboard', 'generated');
if (isAll || isStale(join(dashboard, 'input-types.ts'), [schemaFile])) await writeInputTypes(dashboard);

/** Runs `prisma generate` with a timeout, because it can hang without its engine. */
function generate(provider: string): void {
  const cli = join(root, 'node_modules', 'prisma', 'build', 'index.js');
  const timeoutMs = 120_000;
  const result = spawnSync(process.execPath, [cli, 'generate'], {
    cwd: root,
    env: { ...environment, PRISMA_PROVIDER: provider },
    timeout: timeoutMs,
    encoding: 'utf8',
  });
  if (result.status === 0) return;
  const failure = describeProcessFailure(result, timeoutMs);
  process.stderr.write(`${result.stdout}${result.stderr}\nprisma generate for ${provider} ${failure}\n`);
  process.exit(1);
}

/**
 * Compares schema.graphql with a Git revision (default: HEAD): `npm run -s schema:check [-- <revision>]`.
 * Before version 2.0, fails on every break of that revision's stable core. Fails on other breaking changes, unless
 * the element was already deprecated, or the package version declares a breaking release or ends with `-dev`.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { explainAcceptance, listBreakingChanges } from './schema-changes.ts';
import { listCoreBreaks, type CoreSources } from './stable-core.ts';

const root = join(import.meta.dirname, '..');
const [revision = 'HEAD'] = process.argv.slice(2);

const baseSchema = readCommitted('schema.graphql');
const baseManifest = readCommitted('package.json');
if (baseSchema === undefined || baseManifest === undefined) {
  process.stdout.write(`Skipped the check: cannot read schema.graphql and package.json at ${revision}.\n`);
} else {
  const base = readSources(readCommitted);
  const current = readSources(readCurrent);
  const version = parseVersion(readCurrent('package.json'));
  const coreBreaks = listCoreBreaks(base, current, version);
  const changes = listBreakingChanges(baseSchema, current.schema);
  const acceptance = explainAcceptance(parseVersion(baseManifest), version);
  for (const change of coreBreaks) process.stdout.write(`Breaks the stable core: ${change}\n`);
  for (const change of changes)
    if (!coreBreaks.includes(change)) process.stdout.write(`Breaking change: ${change}\n`);
  if (coreBreaks.length > 0) {
    process.stdout.write('The stable core must not break before version 2.0. Restore these elements.\n');
    process.exitCode = 1;
  } else if (changes.length === 0) {
    process.stdout.write(`No breaking schema changes since ${revision}.\n`);
  } else if (acceptance !== undefined) {
    process.stdout.write(`Accepted because ${acceptance}.\n`);
  } else {
    process.stdout.write(
      'Deprecate these elements in an earlier commit, or increase the major version (the minor version before 1.0).\n',
    );
    process.exitCode = 1;
  }
}

function readSources(read: (file: string) => string | undefined): CoreSources {
  return {
    schema: read('schema.graphql') ?? '',
    readme: read('README.md') ?? '',
    reference: read('docs/reference/graphql.md') ?? '',
  };
}

function readCurrent(file: string): string {
  return readFileSync(join(root, file), 'utf8');
}

/** Returns a file's content at the revision, or undefined if Git cannot provide it. */
function readCommitted(file: string): string | undefined {
  const result = spawnSync('git', ['show', `${revision}:./${file}`], { cwd: root, encoding: 'utf8' });
  return result.status === 0 ? result.stdout : undefined;
}

function parseVersion(manifest: string): string {
  return z.object({ version: z.string() }).parse(JSON.parse(manifest)).version;
}

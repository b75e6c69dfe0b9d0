/**
 * Compares schema.graphql with a Git revision (default: HEAD): `npm run -s schema:check [-- <revision>]`.
 * Fails on breaking changes, unless the element was already deprecated, or the package version declares a breaking
 * release or ends with `-dev`.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { explainAcceptance, listBreakingChanges } from './schema-changes.ts';

const root = join(import.meta.dirname, '..');
const [revision = 'HEAD'] = process.argv.slice(2);

const baseSchema = readCommitted('schema.graphql');
const baseManifest = readCommitted('package.json');
if (baseSchema === undefined || baseManifest === undefined) {
  process.stdout.write(`Skipped the check: cannot read schema.graphql and package.json at ${revision}.\n`);
} else {
  const changes = listBreakingChanges(baseSchema, readFileSync(join(root, 'schema.graphql'), 'utf8'));
  const baseVersion = parseVersion(baseManifest);
  const version = parseVersion(readFileSync(join(root, 'package.json'), 'utf8'));
  const acceptance = explainAcceptance(baseVersion, version);
  for (const change of changes) process.stdout.write(`Breaking change: ${change}\n`);
  if (changes.length === 0) {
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

/** Returns a file's content at the revision, or undefined if Git cannot provide it. */
function readCommitted(file: string): string | undefined {
  const result = spawnSync('git', ['show', `${revision}:./${file}`], { cwd: root, encoding: 'utf8' });
  return result.status === 0 ? result.stdout : undefined;
}

function parseVersion(manifest: string): string {
  return z.object({ version: z.string() }).parse(JSON.parse(manifest)).version;
}

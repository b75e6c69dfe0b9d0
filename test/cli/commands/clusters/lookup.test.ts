/** Output of read-only commands for unknown names and empty results. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createTempFolder, runHubInProcess } from '../../support.ts';

const temp = createTempFolder();

beforeAll(async () => {
  const lab = {
    id: 'lab',
    host: '127.0.0.1',
    port: 9,
    token: 'hub@pve!demo=x',
    fingerprint: 'ab'.repeat(32),
  };
  writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify([lab]));
  // Creates the database.
  await runHubInProcess(['replicate', 'resume', 'lab'], temp);
});

afterAll(() => temp.remove());

it.each([
  [['pause', '--cluster', 'lab'], 0],
  [['resume', '--cluster', 'lab'], 0],
  [['resume', '--cluster', 'west'], 1],
  [['resume', 'west', '--cluster', 'lab'], 2],
])('template-hub replicate %j exits with %i', async (args, code) => {
  expect(await runHubInProcess(['replicate', ...args], temp)).toMatchObject({ code });
});

it('the CLI adds the command that an API error suggests', async () => {
  const { stderr } = await runHubInProcess(['token', 'revoke', '99'], temp);
  expect(stderr).toBe('Token 99 does not exist. See: template-hub token list\n');
});

describe('a read-only command', () => {
  it.each([
    [['template', 'list', '--cluster', 'lba'], 'Unknown cluster "lba"; did you mean "lab"?\n'],
    [['template', 'show', '100', '--cluster', 'lba'], 'Unknown cluster "lba"; did you mean "lab"?\n'],
    [['template', 'nodes', '100', '--cluster', 'west'], 'Unknown cluster "west"; available: lab\n'],
    [['template', 'list', '--node', 'pve9'], 'Unknown node "pve9"\n'],
  ])('reports the unknown cluster or node in the arguments %j', async (args, stderr) => {
    expect(await runHubInProcess(args, temp)).toMatchObject({ code: 1, stdout: '', stderr });
  });

  it.each([
    [['template', 'list', '--cluster', 'lab'], 'No templates found.\n'],
    [['class', 'list'], 'No classes found. Create one with: template-hub class create\n'],
    [['replicate', 'status'], 'No runs yet.\n'],
  ])('prints a message if the arguments %j produce no results', async (args, stdout) => {
    expect(await runHubInProcess(args, temp)).toMatchObject({ code: 0, stdout, stderr: '' });
  });
});

/** Runs the migration guide's command for `examples/portal` against the demo. Needs python3. */
import { exec } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { startDemo } from '../support/demo.ts';
import { readBlocks } from '../support/markdown.ts';

/** Replicas are made in parallel, so their VMIDs vary within the replica range. */
const maskReplicas = (text = '') => text.trim().replaceAll(/\b90\d{3}\b/g, '<replica>');

test('the example portal prints what the guide shows, and leaves no guest behind', async ({ signal }) => {
  const demo = await startDemo();
  onTestFinished(() => demo.close());
  const listVmids = () => demo.simulator.state().clusters.map(({ guests }) => guests.map(({ vmid }) => vmid));
  const before = listVmids();
  const [command, output] = readBlocks('docs/guides/legacy-migration.md', 'Run the example');

  const { stdout } = await promisify(exec)(`exec ${command?.code}`, {
    cwd: join(import.meta.dirname, '..', '..'),
    env: { PATH: process.env['PATH'], HUB_URL: demo.url, PVE_URL: demo.simulatorUrl },
    signal,
  });

  expect(maskReplicas(stdout)).toBe(maskReplicas(output?.code));
  expect(listVmids()).toEqual(before);
  expect(await demo.listProblems()).toEqual([]);
});

/** CLI output for unreachable, degraded and unscanned clusters. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import type { NodeState } from '../../../../prisma/types.ts';
import { openDefaultStore } from '../../../support/database.ts';
import { createTempFolder, runHubInProcess } from '../../support.ts';

const temp = createTempFolder();
const statusSince = new Date('2026-01-01T00:00:00.000Z');

beforeAll(async () => {
  const store = await openDefaultStore(temp.folder);
  for (const [id, status] of [
    ['away', 'UNREACHABLE'],
    ['half', 'DEGRADED'],
    ['new', 'NEVER_SCANNED'],
    ['well', 'ONLINE'],
  ] as const) {
    const state: NodeState = status === 'UNREACHABLE' ? 'UNKNOWN' : 'ONLINE';
    const nodes = { create: ['pve1', 'pve2'].map((name) => ({ name, state })) };
    await store.prisma.cluster.create({
      data: { id, name: id, host: id, status, statusSince, nodes },
    });
  }
  await store.close();
});

afterAll(() => temp.remove());

it('`template-hub cluster list` shows the status of each cluster', async () => {
  const { stdout } = await runHubInProcess(['cluster', 'list'], temp);
  expect(stdout).toMatch(/^away .* 2 unknown .* unreachable/m);
  expect(stdout).toMatch(/^half .* 2\/2 online .* degraded/m);
  expect(stdout).toMatch(/^new .* never scanned/m);
  expect(stdout).not.toMatch(/^well .*(online .*online|degraded|unreachable)/m);
  const listed: unknown = JSON.parse((await runHubInProcess(['cluster', 'list', '--json'], temp)).stdout);
  expect(listed).toMatchObject([
    { clusterId: 'away', status: 'UNREACHABLE', statusSince: statusSince.toISOString() },
    { clusterId: 'half', status: 'DEGRADED' },
    { clusterId: 'new', status: 'NEVER_SCANNED' },
    { clusterId: 'well', status: 'ONLINE' },
  ]);
});

it('`template-hub stats` warns about clusters whose counts may be stale', async () => {
  const { stdout } = await runHubInProcess(['stats'], temp);
  expect(stdout.match(/^! .*$/gm)).toEqual([
    '! away could not be scanned; showing the last known counts.',
    '! half is degraded; some counts may be out of date.',
    '! new has never been scanned.',
  ]);
  const filtered = await runHubInProcess(['stats', '--cluster', 'well', '--json'], temp);
  expect(JSON.parse(filtered.stdout)).toMatchObject({ clusters: [{ clusterId: 'well', status: 'ONLINE' }] });
});

it.each(['status', 'cluster list', 'stats'])(
  '`template-hub %s` does not call a rejected token unreachable',
  async (command) => {
    const own = createTempFolder();
    onTestFinished(() => own.remove());
    const store = await openDefaultStore(own.folder);
    await store.prisma.cluster.create({
      data: {
        id: 'lab',
        name: 'lab',
        host: 'lab',
        status: 'UNREACHABLE',
        lastErrorCode: 'UNAUTHENTICATED',
        lastErrorMessage: 'HTTP 401',
      },
    });
    await store.close();
    const { stdout } = await runHubInProcess(command.split(' '), own);
    expect(stdout).toMatch(/credentials rejected|could not be scanned/i);
    // The key of a problem is an identifier in capitals.
    expect(stdout).not.toMatch(/[Uu]nreachable/);
  },
);

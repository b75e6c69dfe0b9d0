/** Tests a stopped service, a database that rejects writes, and a clock that was ahead. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createTemplateHub } from '../../../src/app/main.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { familySchema } from '../../../src/features/families/index.ts';
import { revokeVersion } from '../../../src/features/families/revocations.ts';
import { acquireLease } from '../../../src/jobs/lease.ts';
import { roles } from '../../../src/proxmox/privileges.ts';
import { openStore } from '../../../src/store/store.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { runHubInProcess } from '../../cli/support.ts';
import { createTestConfig } from '../../support/config.ts';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';

const hour = 3_600_000;

async function openLab(family: object = {}) {
  const lab = await openScenario('one-template', { families: [familyOf('debian', family)] });
  const store = await openStore({ url: `file:${join(lab.folder, 'data', 'template-hub.db')}` });
  onTestFinished(() => store.close());
  /** Runs a command whose clock is ahead. */
  const ahead = (ms: number, args: string[], environment = {}) => {
    const { folder, createClient } = lab;
    const clock = { now: () => lab.clock.now() + ms, sleep: lab.clock.sleep.bind(lab.clock) };
    return lab.drive(runHubInProcess(args, { folder, clock, createClient, environment }));
  };
  return { ...lab, store, ahead };
}

test('without a server, status gives the age of its data, and old data is an error unless offline', async () => {
  const lab = await openLab();
  // With an older role, the doctor prints the grant, and a command is never wrapped.
  await lab.apply({ do: 'set-role', role: { id: 'TemplateHub', privileges: roles.TemplateHub } });
  await lab.apply({ do: 'set-acl', acl: { path: '/', id: 'hub@pve', role: 'TemplateHub' } });
  await lab.run();
  expect(await lab.ahead(5 * hour, ['status'])).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/5 ?h/),
  });
  for (const command of ['status', 'doctor']) {
    const result = await lab.ahead(720 * hour, [command], { COLUMNS: '80' });
    expect(result).toMatchObject({ code: 1, stdout: expect.stringMatching(/30\s+days/) });
    expect(result.stdout).not.toMatch(/.{81}/);
  }
  expect(await lab.ahead(720 * hour, ['status'], { OFFLINE: 'true' })).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^1 template on 2 nodes\n/),
  });
});

test.each([
  [false, [{ code: 'SCAN_OVERDUE', severity: 'ERROR' }]],
  [true, []],
])('an hour after a server with offline=%s has stopped, the problems are %j', async (offline, expected) => {
  const lab = await openLab();
  await lab.run();
  const { folder, clock, createClient, store } = lab;
  const { databaseUrl, clusters, families } = loadConfig({ environment: {}, folder, family: familySchema });
  const config = createTestConfig({ databaseUrl, clusters, families, offline, scanInterval: 300_000 });
  const hub = await createTemplateHub({ config, logger: createSilentLogger(), folder, clock, createClient });
  await hub.start();
  await lab.drive(hub.stop());
  await lab.advance(hour);
  expect(await lab.hubJson('status')).toMatchObject(expected);
  // A long run is no excuse, because scans continue during it.
  await acquireLease({ store, clock, name: 'replication/lab', owner: 'other', leaseMs: 240_000 });
  expect(await lab.hubJson('status')).toMatchObject(expected);
});

test('status and doctor find out by themselves that the database rejects writes', async () => {
  const lab = await openLab();
  await lab.run();
  await lab.store.prisma.$executeRawUnsafe(
    `CREATE TRIGGER reject BEFORE INSERT ON leases BEGIN SELECT RAISE(ABORT, 'full'); END`,
  );
  expect(await lab.hubJson('status')).toMatchObject([{ code: 'DATABASE_NOT_WRITABLE' }]);
  expect(await lab.hubJson('doctor')).toMatchObject([
    { checks: expect.arrayContaining([expect.objectContaining({ level: 'fail', subject: 'database' })]) },
  ]);
});

test('after a run with a clock that was ahead, a deleted replica is replaced', async () => {
  const lab = await openLab();
  await lab.ahead(2 * hour, ['replicate', 'run']);
  await lab.delete(Number(await lab.resolve('debian@latest', 'pve2')));
  await lab.run();
  expect(lab.guests().filter(({ node }) => node === 'pve2')).toMatchObject([
    { vmid: await lab.resolve('debian@latest', 'pve2') },
  ]);
  expect(await lab.hubJson('status')).toEqual([]);
});

test('a version that became ready while the clock was ahead waits only for its own delay', async () => {
  const lab = await openLab({ latestAfterMinutes: 30 });
  await lab.run();
  await lab.store.prisma.familyVersion.updateMany({
    data: { readySince: new Date(lab.clock.now() + 720 * hour) },
  });
  await lab.run();
  expect(await lab.resolve('debian@latest', 'pve2')).toBeNull();
  await lab.advance(hour);
  await lab.run();
  expect(await lab.resolve('debian@latest', 'pve2')).not.toBeNull();
});

test('a revocation that was made while the clock was ahead stays in effect until it is undone', async () => {
  const lab = await openLab();
  await lab.run();
  const revoke = ['family', 'revoke', 'debian', '1.0.0', '--reason', 'Leaked key'];
  expect(await lab.ahead(2 * hour, revoke)).toMatchObject({ code: 0 });
  expect(await lab.resolve('debian@1.0.0', 'pve1')).toBeNull();
  await lab.run();
  expect(await lab.resolve('debian@1.0.0', 'pve1')).toBeNull();
  await lab.hub('family', 'unrevoke', 'debian', '1.0.0');
  await lab.advance(3 * hour);
  await lab.run();
  expect(await lab.resolve('debian@1.0.0', 'pve1')).toBe(9000);
});

test('a scheduled revocation keeps its date after a clock that was ahead has passed it', async () => {
  const lab = await openLab();
  await lab.run();
  const from = new Date(lab.clock.now() + hour);
  await revokeVersion(lab, { family: 'debian', version: '1.0.0', reason: 'Old', actor: 'admin', from });
  await lab.ahead(2 * hour, ['replicate', 'run']);
  await lab.run();
  expect(await lab.resolve('debian@1.0.0', 'pve1')).toBe(9000);
  await lab.advance(hour);
  expect(await lab.resolve('debian@1.0.0', 'pve1')).toBeNull();
});

test('a lease from a clock that was ahead can be taken over', async () => {
  const { store, clock } = await openLab();
  const name = 'replication/lab';
  await store.prisma.lease.create({
    data: { name, owner: 'other', expiresAt: new Date(clock.now() + hour) },
  });
  expect(await acquireLease({ store, clock, name, owner: 'this', leaseMs: 1000 })).toBeDefined();
});

/** Covers the conversions after 0.3.0 for which its recording has no rows. */
import { expect, onTestFinished, test } from 'vitest';
import { readRevocations } from '../../src/inventory/cloneable.ts';
import { readRevokedBuilds } from '../../src/inventory/revocations.ts';
import { executeSql, readSyntheticDump } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadDump } from './support/load-release.ts';

const loadSynthetic = () => loadDump(readSyntheticDump);

test.each([
  ['a1', null, 'a1', null],
  ['accepted', 'ACCEPTING', null, null],
  ['a1:b2', 'ACCEPTED', 'a1', 'b2'],
  ['restore:a1', 'RESTORING', 'a1', null],
  ['discarded', 'DISCARDED', null, null],
])(
  'the upgrade keeps a replaced disk and the meaning of the baseline %s',
  async (stored, editDecision, ...baselines) => {
    const { url } = await loadSynthetic();
    await executeSql(
      url,
      `UPDATE templates SET settings_baseline = '${stored}', integrity_detail = 'A disk of the copy was replaced or resized'`,
    );
    const store = await openTestStore({ url, upgrade: true });
    const row = await store.prisma.template.findFirst();
    await store.close();
    const [settingsBaseline, originalBaseline] = baselines;
    expect(row).toMatchObject({
      integrityCode: 'DISK_REPLACED',
      editDecision,
      settingsBaseline,
      originalBaseline,
    });
  },
);

test('the upgrade keeps acknowledgements, promotions and revocations', async () => {
  const { url, provider } = await loadSynthetic();
  const at = new Date('2026-01-01T00:00:00Z');
  const time = `'${at.toISOString().replace('Z', provider === 'sqlite' ? '+00:00' : '')}'`;
  await executeSql(
    url,
    `INSERT INTO family_versions (id, family_id, name, builds, appeared_at, revoked_from, revokes_later, unrevoked_at)
       VALUES (11, 1, 'promoted', '{"accepted":["good"]}', ${time}, NULL, false, NULL),
         (12, 1, 'revoked', '{"accepted":["bad","gone"],"machines":["m"]}', ${time}, ${time}, false, NULL),
         (13, 1, 'scheduled', '{"accepted":["later"]}', ${time}, ${time}, true, NULL),
         (14, 1, 'reinstated', '{"accepted":["undone"]}', ${time}, NULL, false, ${time}),
         (15, 1, 'without builds', '{}', ${time}, ${time}, false, NULL);
       UPDATE family_channels SET name = 'stable', version_id = 11;
       UPDATE templates SET version_id = 15, build_id = 'member';`,
  );
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());
  const { prisma } = store;

  const isRevoked = await readRevocations(prisma);
  const builds = ['good', 'bad', 'gone', 'later', 'undone', 'member'];
  expect(builds.filter((buildId) => isRevoked({ id: 0, buildId }))).toEqual(['bad', 'gone', 'member']);
  expect(Object.fromEntries(await readRevokedBuilds(prisma))).toMatchObject({
    gone: { machineId: 'm', revokedFrom: at },
    later: { revokedFrom: at, revokesLater: true },
    undone: { revokedFrom: null, unrevokedAt: at },
  });
  expect(await prisma.familyChannel.findMany({ include: { version: true } })).toMatchObject([
    { name: 'stable', version: { name: 'promoted' } },
  ]);
  expect(await prisma.problemRecord.findMany()).toMatchObject([
    { key: 'key', acknowledged: true, acknowledgedUntil: expect.any(Date) },
  ]);
});

test('the upgrade keeps the blockers of the last plan and the findings of the last scan', async () => {
  const { url } = await loadSynthetic();
  const transfer = { kind: 'BLOCKED', code: 'NO_SPACE', message: 'Full', vmid: 102, linkTo: 'edge' };
  const finding = { kind: 'DEGRADED', code: 'STORAGE_LOW', message: 'Low', subject: 'storage local' };
  await executeSql(
    url,
    `UPDATE clusters SET plan_findings = '${JSON.stringify([transfer, finding])}';
       UPDATE plan_verdicts SET source_vmid = 102;`,
  );
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  expect(await store.prisma.planBlocker.findMany({ orderBy: { id: 'asc' } })).toMatchObject([
    { subject: 'replicas', templateId: 1, node: 'node', kind: 'BLOCKED', code: 'reason_code' },
    { subject: 'link', templateId: 1, linkTo: 'edge', kind: 'BLOCKED', code: 'NO_SPACE' },
  ]);
  const { scanFindings } = await store.prisma.cluster.findFirstOrThrow();
  expect(JSON.parse(scanFindings)).toEqual([{ ...finding, title: 'Storage low' }]);
});

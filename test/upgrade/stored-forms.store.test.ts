/** Converts each form that a database can hold from before the migration `stored_forms`. */
import { expect, onTestFinished, test } from 'vitest';
import { parseScanFindings } from '../../src/features/doctor/scan-findings.ts';
import { parseVersionBuilds } from '../../src/features/families/plan/claims.ts';
import { parseFamilyWarnings } from '../../src/features/families/repository.ts';
import { parseUpcomingWork } from '../../src/features/placements/due-work.ts';
import { parseAttemptInputs } from '../../src/features/placements/retries.ts';
import { readRollbackState } from '../../src/jobs/step-state.ts';
import { parseEventProblem } from '../../src/webhooks/notification.ts';
import { executeSql, querySql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

/** Text that looks like JSON, with characters that PostgreSQL's JSON functions reject. */
const text = 'It\'s "advice":"x", "summary": \\1 \\& é \n \0 \ud83d';

const quote = (value: unknown) => `'${JSON.stringify(value).replaceAll("'", "''")}'`;

/** Upgrades the database of a release after running `sql` on it. */
async function upgrade(release: string, sql = 'SELECT 1') {
  const { url } = await loadRelease(release);
  await executeSql(url, sql);
  return open(url);
}

async function open(url: string) {
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());
  return store.prisma;
}

const firstTwo = { take: 2, orderBy: { id: 'asc' } } as const;

test('advice that is a string gets a topic, and a basis that is not JSON is dropped', async () => {
  const prisma = await upgrade(
    '0.14.0',
    `UPDATE replication_steps SET parameters = ${quote({ note: text, advice: text, rounds: 2 })}, basis = '5f3a:9c1e' WHERE id = 1;
     UPDATE replication_steps SET parameters = ${quote({ advice: { teacher: text } })}, basis = '{"policy":"b"}' WHERE id = 2`,
  );
  const steps = await prisma.replicationStep.findMany(firstTwo);
  expect(steps.map(readRollbackState)).toEqual([
    { note: text, advice: { earlier: text }, rounds: 2 },
    { advice: { teacher: text }, rounds: 0 },
  ]);
  expect(steps.map(({ basis }) => parseAttemptInputs(basis))).toEqual([{}, { policy: 'b' }]);
});

test('automatic runs get the trigger INTERVAL, and the checks of an image keep TIMER', async () => {
  const { url } = await loadRelease('0.6.0');
  await executeSql(url, `UPDATE replication_runs SET "trigger" = 'TIMER' WHERE kind = 'BUILD'`);
  const before = await querySql(url, `SELECT id FROM replication_runs WHERE "trigger" = 'TIMER'`);
  const prisma = await open(url);

  const runs = await prisma.replicationRun.findMany({
    where: { id: { in: before.map(({ id }) => Number(id)) } },
  });
  expect(new Set(runs.map(({ kind, trigger }) => `${kind} ${trigger}`))).toEqual(
    new Set(['BUILD TIMER', 'REPLICATION INTERVAL']),
  );
});

test('family warnings that are strings get a subject', async () => {
  const current = [{ about: 'version/7', message: text }];
  const prisma = await upgrade(
    '0.14.0',
    `UPDATE families SET warnings = CASE name WHEN 'alpine' THEN ${quote([text, 'Second'])} ELSE ${quote(current)} END`,
  );
  const families = await prisma.family.findMany({ orderBy: { name: 'asc' } });
  expect(families.map(({ warnings }) => parseFamilyWarnings(warnings))).toEqual([
    [text, 'Second'].map((message) => ({ about: 'family', message })),
    current,
  ]);
});

test('a version without accepted builds accepts those of its members', async () => {
  const prisma = await upgrade('0.1.0');
  const versions = await prisma.familyVersion.findMany();
  const members = await prisma.template.findMany({ where: { versionId: { not: null }, isReplica: false } });
  expect(members.length).toBeGreaterThan(1);
  for (const version of versions) {
    const builds = members.filter(({ versionId }) => versionId === version.id).map(({ buildId }) => buildId);
    expect(parseVersionBuilds(version).accepted).toEqual([...new Set(builds)]);
  }
});

test('a version with accepted builds gains none, and one without keeps its exclusions', async () => {
  const prisma = await upgrade(
    '0.14.0',
    `UPDATE family_versions SET builds = CASE id WHEN 1 THEN '{"accepted":["a"]}' ELSE '{"accepted":[],"excluded":["b"]}' END`,
  );
  expect((await prisma.familyVersion.findMany(firstTwo)).map(parseVersionBuilds)).toEqual([
    { accepted: ['a'], excluded: [] },
    { accepted: [expect.any(String)], excluded: ['b'] },
  ]);
});

test('a template without clone storages gets those of its disks', async () => {
  const prisma = await upgrade(
    '0.14.0',
    `UPDATE templates SET storage_names = 'ceph,nas', clone_storage_names = CASE WHEN is_replica THEN NULL ELSE '' END`,
  );
  const rows = await prisma.template.findMany();
  expect(new Set(rows.map((row) => `${row.isReplica} ${row.cloneStorageNames}`))).toEqual(
    new Set(['true ceph,nas', 'false ']),
  );
});

test('due work that is a list plans no new work, and neither does the default', async () => {
  const dueWork = [{ vmid: 90_019, node: 'lab2', startsAt: 1_798_723_983_163 }];
  const current = { newWork: 'IMMINENT', dueWork };
  const prisma = await upgrade(
    '0.14.0',
    `UPDATE clusters SET due_work = CASE id WHEN 'edge' THEN ${quote(dueWork)} ELSE ${quote(current)} END`,
  );
  await prisma.cluster.create({ data: { id: 'new', name: 'New', host: '127.0.3.1' } });
  const clusters = await prisma.cluster.findMany({ orderBy: { id: 'asc' } });
  expect(clusters.map((row) => parseUpcomingWork(row.dueWork))).toEqual([
    { dueWork },
    current,
    { dueWork: [] },
  ]);
});

test('a finding without a title is named after its code', async () => {
  const low = { kind: 'DEGRADED', code: 'STORAGE_LOW', message: 'Low', subject: 'storage local' };
  const titled = { ...low, title: 'Storage full' };
  const prisma = await upgrade('0.14.0', `UPDATE clusters SET scan_findings = ${quote([titled, low])}`);
  const { scanFindings } = await prisma.cluster.findFirstOrThrow();
  expect(parseScanFindings(scanFindings)).toEqual([titled, { ...low, title: 'Storage low' }]);
});

test('problems and their events get a kind and a summary if they have none', async () => {
  const bare = { code: 'PAUSED', subject: 'cluster', title: text, message: text, commands: [] };
  const current = { ...bare, kind: 'BLOCKED', vmid: 100, summary: 'Paused' };
  const announced = { severity: 'ERROR', nodes: [] };
  const toRecord = (key: string, severity: string, details: object) =>
    `('${key}', '2027-01-01 00:00:00', '${severity}', '', ${quote(details)}, true, false)`;
  const toEvent = (details: object) =>
    `('2027-01-01 00:00:00', 'PROBLEM_OPENED', ${quote({ ...announced, ...details })})`;
  const prisma = await upgrade(
    '0.14.0',
    `DELETE FROM problem_records;
     INSERT INTO problem_records (key, since, severity, nodes, details, announced, acknowledged)
     VALUES ${toRecord('a', 'ERROR', bare)}, ${toRecord('b', 'WARNING', bare)}, ${toRecord('c', 'ERROR', current)};
     INSERT INTO hub_events (at, kind, problem) VALUES ${toEvent(current)}, ${toEvent(bare)}`,
  );

  const records = await prisma.problemRecord.findMany({ orderBy: { key: 'asc' } });
  expect(records.map(({ details }): unknown => JSON.parse(details))).toEqual([
    { ...bare, kind: 'FAILED', vmid: null, summary: text },
    { ...bare, kind: 'DEGRADED', vmid: null, summary: text },
    current,
  ]);
  const events = await prisma.hubEvent.findMany({ take: 2, orderBy: { id: 'desc' } });
  expect(events.map(parseEventProblem)).toEqual([
    { ...announced, ...bare, summary: text },
    { ...announced, ...current },
  ]);
});

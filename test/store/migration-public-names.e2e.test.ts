import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';
import { linkRulesSchema } from '../../src/features/links/link.ts';
import { parseBasis } from '../../src/features/replication/plan/rejections.ts';
import { replicationPolicySchema } from '../../src/features/replication/policy/policy.ts';
import { readCloneState } from '../../src/guests/step-state.ts';
import { readMigrations } from '../../src/store/migrations.ts';
import { migratePostgresql } from '../../src/store/postgresql/migrations.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { openStore, type Store } from '../../src/store/store.ts';
import { startPostgres } from '../support/postgres.ts';

const time = "'2026-12-01 00:00:00'";
const note = 'User text with "atOnce": and "errorCode":"NOT_OURS"';
const parameters = JSON.stringify({
  recipe: { note, crossing: { storage: 'local', basis: 'b', atOnce: 5 } },
  because: { errorCode: 'NOT_OURS_ANY_MORE', errorMessage: 'm' },
});

/** Rows as version 0.1.0 wrote them. */
const oldRows = `
INSERT INTO clusters (id, name, host, last_error_code, updated_at) VALUES ('lab', 'Lab', 'h', 'LIST_CUT', ${time});
INSERT INTO nodes (cluster_id, name, last_error_code) VALUES ('lab', 'pve1', 'MALFORMED_ANSWER');
INSERT INTO given_tags (cluster_id, vmid, generation, error_code) VALUES ('lab', 100, 'g', 'ANSWER_TOO_LARGE');
INSERT INTO plan_verdicts (cluster_id, source_vmid, node, status, reason_code, reason) VALUES
  ('lab', 100, 'pve1', 'NOT_POSSIBLE', 'RIGHT_MISSING', 'r'), ('lab', 100, 'pve2', 'NOT_WANTED', 'CLASS_DOES_NOT_ASK', 'r');
INSERT INTO loose_guests (cluster_id, vmid, kind, node, name, role, state, reason_code, since, looked_at)
  VALUES ('lab', 101, 'QEMU', 'pve1', 'n', 'BASE', 'LEAVING', 'NOT_MADE_HERE', ${time}, ${time});
INSERT INTO replication_runs (id, cluster_id, "trigger", error_code, updated_at) VALUES (1, 'lab', 'BOOT', 'STOPPED', ${time});
INSERT INTO replication_steps
  (run_id, cluster_id, phase, source_vmid, target_node, way, name, token, error_code, parameters, basis, updated_at)
  VALUES (1, 'lab', 'TAKING_BACK', 100, 'pve2', 'LOCAL_MIGRATE', 'n', 't', 'NOT_OURS', '${parameters}',
    '{"template":"t","policy":"p","storages":"s","way":"w"}', ${time});
INSERT INTO replication_policies (cluster_id, policy, updated_at) VALUES ('lab', '{"sameName":"one"}', ${time});
INSERT INTO link_states (from_id, to_id, rules) VALUES ('lab', 'edge', '{"atOnce":4}');
INSERT INTO template_changes (at, kind, vmid, name) VALUES
  (${time}, 'APPEARED', 100, 'n'), (${time}, 'VANISHED', 100, 'n'), (${time}, 'RETURNED', 100, 'n'), (${time}, 'FOUND', 100, 'n');
INSERT INTO hub_events (at, kind, code) VALUES
  (${time}, 'CLUSTER_LOGIN_REFUSED', 'FORBIDDEN'), (${time}, 'CLUSTER_RETURNED', 'LIST_CUT'), (${time}, 'VERSION_APPEARED', NULL);
INSERT INTO webhooks (url, secret, kinds, events, updated_at) VALUES
  ('u', 's', 'APPEARED,FOUND,MOVED,RETURNED,VANISHED', 'CLUSTER_LOGIN_REFUSED,CLUSTER_RETURNED,RUN_FAILED,VERSION_APPEARED', ${time}),
  ('u', 's', 'REMOVED', '', ${time});
INSERT INTO audit_events (at, who, origin, what, outcome, code) VALUES
  (${time}, 'ada', '10.0.0.1', 'examineCluster', 'BEGUN', NULL), (${time}, 'eve', NULL, 'deleteFamily', 'REFUSED', 'FAMILY_IN_FILE');
`;

test('the SQLite migration updates the identifiers stored by version 0.1.0', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-names-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'hub.db');
  migrateSqlite(file, readEarlierMigrations('sqlite'));
  new Database(file).exec(oldRows).close();
  await expectMigrated(`file:${file}`);
});

test('the PostgreSQL migration updates the identifiers stored by version 0.1.0', async () => {
  const postgres = await startPostgres();
  onTestFinished(() => postgres.stop());
  const url = await postgres.createDatabase('names');
  await migratePostgresql(url, readEarlierMigrations('postgresql'));
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  await client.query(oldRows);
  await client.end();
  await expectMigrated(url);
});

function readEarlierMigrations(provider: string) {
  const folder = join(import.meta.dirname, '..', '..', 'prisma', provider, 'migrations');
  return readMigrations(folder).filter(({ name }) => name < '20261225033000_public_names');
}

async function expectMigrated(url: string) {
  const store = await openStore({ url, upgrade: true });
  onTestFinished(() => store.close());
  await expectClusterState(store);
  await expectEvents(store);
  await expectStoredJson(store);
}

async function expectClusterState({ prisma }: Store) {
  const relations = { nodes: true, appliedTags: true, leftoverGuests: true, runs: true, steps: true };
  const cluster = await prisma.cluster.findFirst({
    include: { ...relations, placementDecisions: { orderBy: { node: 'asc' } } },
  });
  expect(cluster).toMatchObject({
    lastErrorCode: 'GUEST_LIST_INCOMPLETE',
    nodes: [{ lastErrorCode: 'MALFORMED_RESPONSE' }],
    appliedTags: [{ errorCode: 'RESPONSE_TOO_LARGE' }],
    leftoverGuests: [{ state: 'PENDING_REMOVAL', reasonCode: 'NOT_MANAGED' }],
    runs: [{ errorCode: 'SHUTTING_DOWN' }],
    steps: [{ phase: 'ROLLING_BACK', method: 'LOCAL_MIGRATE', errorCode: 'NOT_MANAGED' }],
    placementDecisions: [
      { status: 'BLOCKED', reasonCode: 'PRIVILEGE_MISSING' },
      { status: 'EXCLUDED', reasonCode: 'NOT_REQUIRED_BY_CLASS' },
    ],
  });
  // Filters refer to the PostgreSQL enum types by name.
  expect(await prisma.leftoverGuest.count({ where: { role: 'BASE', state: 'PENDING_REMOVAL' } })).toBe(1);
  expect(await prisma.placementDecision.count({ where: { status: 'BLOCKED' } })).toBe(1);
}

async function expectEvents({ prisma }: Store) {
  const byId = { orderBy: { id: 'asc' } } as const;
  const changes = await prisma.templateChange.findMany(byId);
  expect(changes.map(({ kind }) => kind)).toEqual(['DISCOVERED', 'MISSING', 'REAPPEARED', 'UNTRACKED_FOUND']);
  expect(await prisma.hubEvent.findMany(byId)).toMatchObject([
    { kind: 'CLUSTER_AUTH_FAILED', code: 'FORBIDDEN' },
    { kind: 'CLUSTER_RECOVERED', code: 'GUEST_LIST_INCOMPLETE' },
    { kind: 'VERSION_DISCOVERED', code: null },
  ]);
  expect(await prisma.webhook.findMany(byId)).toMatchObject([
    {
      kinds: 'DISCOVERED,MISSING,MOVED,REAPPEARED,UNTRACKED_FOUND',
      events: 'CLUSTER_AUTH_FAILED,CLUSTER_RECOVERED,RUN_FAILED,VERSION_DISCOVERED',
    },
    { kinds: 'REMOVED', events: '' },
  ]);
  expect(await prisma.auditEvent.findMany(byId)).toMatchObject([
    { actor: 'ada', clientAddress: '10.0.0.1', action: 'diagnoseCluster', outcome: 'STARTED' },
    { actor: 'eve', action: 'deleteFamily', outcome: 'DENIED', code: 'FAMILY_READ_ONLY' },
  ]);
}

async function expectStoredJson({ prisma }: Store) {
  const { policy } = await prisma.replicationPolicy.findFirstOrThrow();
  expect(replicationPolicySchema.parse(JSON.parse(policy)).sameName).toBe('merge');
  const { rules } = await prisma.linkState.findFirstOrThrow();
  expect(linkRulesSchema.parse(JSON.parse(rules ?? '')).concurrency).toBe(4);
  const step = await prisma.replicationStep.findFirstOrThrow();
  expect(parseBasis(step.basis ?? '').method).toBe('w');
  expect(readCloneState(step)).toMatchObject({
    recipe: { note, crossing: { concurrency: 5 } },
    because: { errorCode: 'NO_LONGER_MANAGED' },
  });
}

/**
 * Decides whether a scan can stop early, that is, skip verifying the lineage of its templates (`proveObservation`) and
 * recording them.
 *
 * The result of that work depends only on the observation, the database and the secret keys. Suppose that none of them
 * has changed since the last full scan *began*. That scan then wrote nothing, because its own writes would count as
 * changes, and the current scan would write nothing either.
 *
 * Work that also depends on usage figures, the time or further requests belongs in a scan listener, which is never
 * skipped.
 */
import { isDeepStrictEqual } from 'node:util';
import { digest } from '../lib/digest.ts';
import { pack } from '../lib/pack.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import { scanTimeColumns } from '../store/clusters.ts';
import { readDatabaseId } from '../store/database-id.ts';
import type { Store } from '../store/store.ts';
import type { ClusterObservation } from './observation.ts';
import type { ProofContext } from './proof/first-use.ts';
import { proveObservation } from './proof/verification.ts';
import { readRecordInputs, type RecordSummary } from './record/recorder.ts';
import { whereInCluster } from './template-rows.ts';
import { createPermissionReader, type PermissionReader } from './trust/permissions.ts';
import type { Obstacle } from './trust/verdict.ts';

export interface ProvenScan {
  observation: ClusterObservation;
  /** Set if the scan stops early: the IDs of the template rows that it verifies. */
  unchangedIds?: readonly number[];
}

/** Proves an observation, or reuses the last proof, and passes the result to `record`. */
export type EarlyStop = (
  context: ProofContext,
  scanned: ClusterObservation,
  record: (scan: ProvenScan) => Promise<RecordSummary>,
) => Promise<ClusterObservation>;

interface FullScan {
  readonly at: number;
  /** The digests of the observation and of the stored inputs. */
  readonly inputs: string;
  /** The position in the database's change feed up to which no change is known to affect this cluster. */
  cursor: string;
  readonly verifiedIds: readonly number[];
  /** Set if verdicts were due, but the permissions were unreadable. The result holds only while that lasts. */
  readonly obstacle: Obstacle | undefined;
  readonly readProof: () => ProofChanges;
}

/**
 * The longest time between two full scans. The change feed is filled by database triggers, and this limits how long a
 * write that bypasses them can go unnoticed.
 */
const maxAgeMs = 24 * 3_600_000;

/**
 * Creates an `EarlyStop`, which remembers the last full scan of each cluster.
 *
 * @param isAllowed - Called when a scan is about to stop early. Returning false forces a full scan.
 */
export function createEarlyStop(isAllowed: (clusterId: string) => boolean = () => true): EarlyStop {
  const fullScans = new Map<string, FullScan>();
  return async (context, scanned, record) => {
    const { store } = context;
    const { clusterId, at } = scanned;
    const last = fullScans.get(clusterId);
    const cursor = await store.changes.findEnd(last?.cursor);
    const stored = await digestStoredInputs(store, scanned);
    const inputs = `${digestObservation(scanned)} ${stored}`;
    const readPermissions = createPermissionReader(context, scanned.access);
    const isUnchanged =
      last?.inputs === inputs &&
      Math.abs(at - last.at) < maxAgeMs &&
      !(await hasChangedRows(store, clusterId, { after: last.cursor, until: cursor })) &&
      (last.obstacle === undefined || last.obstacle === (await readPermissions()).failure);
    if (isUnchanged && isAllowed(clusterId)) {
      last.cursor = cursor;
      const observation = applyProof(scanned, last.readProof());
      await record({ observation, unchangedIds: last.verifiedIds });
      return observation;
    }

    fullScans.delete(clusterId);
    const { observation, hasQueriedProxmox, obstacle } = await prove(context, scanned, readPermissions);
    const { isRecorded, verifiedIds } = await record({ observation });
    const isRepeatable = isRecorded && !hasQueriedProxmox && stored !== undefined;
    if (isRepeatable && stored === (await digestStoredInputs(store, scanned))) {
      const readProof = pack(extractProof(scanned, observation));
      fullScans.set(clusterId, { at, inputs, cursor, verifiedIds, obstacle, readProof });
    }
    return observation;
  };
}

/**
 * Hashes an observation, after blanking the fields that do not affect the recorded templates. All other fields are
 * included by default. A newly added field can therefore cause needless full scans, but never a missed change.
 */
function digestObservation(observation: ClusterObservation): string {
  const { access, nodes, storages, guests, templates } = observation;
  return digest({
    ...observation,
    at: 0,
    access: { ...access, permissions: 0 },
    nodes: nodes.map((node) => ({ ...node, memoryUsed: 0 })),
    storages: storages.map((storage) => ({ ...storage, total: 0, available: 0 })),
    guests: guests.map((guest) => ({ ...guest, running: false })),
    templates: templates.map((template) => ({
      ...template,
      // The large fields are blanked because `details.digest` already covers them, and because their order varies
      // between reads.
      details: { ...template.details, readAt: 0, description: 0, marker: 0, settings: 0, disks: 0, needs: 0 },
    })),
  });
}

/**
 * Digests the stored inputs that the change feed does not cover. Returns undefined, which prevents an early stop, if a
 * template row has a timestamp later than the start of the scan. How a scan treats such a row depends on the current
 * time.
 */
async function digestStoredInputs(
  store: Store,
  { clusterId: id, at }: ClusterObservation,
): Promise<string | undefined> {
  const { prisma, vault } = store;
  const cluster = await prisma.cluster.findUniqueOrThrow({ where: { id }, omit: scanTimeColumns });
  const { _count: count, _max: latest } = await prisma.template.aggregate({
    where: whereInCluster(cluster),
    _count: true,
    _max: { lastVerifiedAt: true, reopenedAt: true },
  });
  if (Object.values(latest).some((time) => Number(time) > at)) return undefined;
  const shared = await readRecordInputs(prisma, id);
  return digest([cluster, count, shared, await readDatabaseId(store), vault.listKeyNames()]);
}

/** If more rows than this have changed, a full scan runs without checking which clusters they belong to. */
const maxChanges = 10_000;

/**
 * Returns whether any process has changed a row that could affect the scan of cluster `id`. That is a row of this
 * cluster, a row of a cluster that exchanges templates with it over a link, or a row that belongs to no cluster.
 */
async function hasChangedRows(
  { prisma, changes }: Store,
  id: string,
  range: { after: string; until: string },
): Promise<boolean> {
  // Ignore cluster and run rows, which change all the time: every scan updates its cluster's row, and the timer adds
  // runs even if there is nothing to do. A `Class` entry reports what matters of a class.
  const changed = await changes.read({
    ...range,
    limit: maxChanges,
    except: ['ClassDetails', 'ClassMachine', 'Cluster', 'ReplicationRun', 'RunState'],
  });
  if (!changed || changed.some(({ clusterId }) => (clusterId ?? id) === id)) return true;
  if (changed.length === 0) return false;
  const others = { in: [...new Set(changed.flatMap(({ clusterId }) => clusterId ?? []))] };
  const relations = await Promise.all([
    prisma.linkState.count({ where: { fromId: others, toId: id } }),
    prisma.template.count({ where: { clusterId: others, sourceClusterId: id } }),
    prisma.replicationStep.count({ where: { clusterId: others, remoteClusterId: id } }),
  ]);
  return relations.some((count) => count > 0);
}

/**
 * Calls `proveObservation`, and reports whether it sent further requests to Proxmox. If it did, the result depends on
 * more than the observation, and must not be reused. A failed attempt to read the permissions is reported as `obstacle`
 * instead, because an account can lack that privilege permanently.
 */
async function prove(context: ProofContext, scanned: ClusterObservation, readPermissions: PermissionReader) {
  let hasQueriedProxmox = false;
  let obstacle: Obstacle | undefined;
  const readAndNote: PermissionReader = async () => {
    const reading = await readPermissions();
    obstacle = reading.failure;
    hasQueriedProxmox ||= obstacle === undefined && !reading.isOfScan;
    return reading;
  };
  const call: ProxmoxClient['call'] = (request) => {
    hasQueriedProxmox = true;
    return context.client.call(request);
  };
  const observation = await proveObservation(
    { ...context, client: { ...context.client, call } },
    scanned,
    readAndNote,
  );
  return { observation, hasQueriedProxmox, obstacle };
}

type ProofChanges = ReturnType<typeof extractProof>;

/** Returns what `proveObservation` has changed, which is a small part of the observation. */
function extractProof(scanned: ClusterObservation, { templates, ...cluster }: ClusterObservation) {
  return {
    cluster: pickChanged(scanned, cluster),
    templates: templates.map(({ details, ...template }, index) => ({
      template: pickChanged(scanned.templates[index], template),
      details: details && pickChanged(scanned.templates[index]?.details, details),
    })),
  };
}

function applyProof(scanned: ClusterObservation, proof: ProofChanges): ClusterObservation {
  const templates = scanned.templates.map((found, index) => {
    const { template, details } = proof.templates[index] ?? {};
    return { ...found, ...template, details: found.details && { ...found.details, ...details } };
  });
  return { ...scanned, ...proof.cluster, templates };
}

function pickChanged<Fields extends object>(before: NoInfer<Fields> | undefined, after: Fields) {
  const changed: Partial<Fields> = {};
  for (const key in after) if (!isDeepStrictEqual(before?.[key], after[key])) changed[key] = after[key];
  return changed;
}

/** Builds the snapshot of a cluster with the nodes pve1 to pve3, and a family `deb` with the versions 1 to 3. */
import type { NodeState, PlanBlocker } from '../../../prisma/types.ts';
import { hashBlockerInputs } from '../../../src/features/placements/blockers.ts';
import {
  evaluateCluster,
  type ClusterEvaluation,
  type Evaluation,
} from '../../../src/features/placements/evaluate.ts';
import { toProxmoxName } from '../../../src/features/placements/names.ts';
import {
  replicationPolicySchema,
  type ReplicationPolicyInput,
} from '../../../src/features/placements/policy/policy.ts';
import type {
  Catalog,
  ClusterSnapshot,
  SnapshotTemplate,
} from '../../../src/features/placements/snapshot.ts';
import type { SnapshotStep } from '../../../src/features/placements/steps.ts';
import { failedAttempt } from '../../support/failed-attempt.ts';

export const clusterId = 'lab';
export const nodeNames = ['pve1', 'pve2', 'pve3'];
export const versionIds = [1, 2, 3];

interface WorldBlocker extends Partial<Pick<PlanBlocker, 'kind' | 'code'>> {
  /** The original as it was when the plan found the blocker. */
  readonly original: SnapshotTemplate;
  readonly node: string;
  /** The policy at that time, if it has changed since. */
  readonly policy?: ReplicationPolicyInput;
}

export interface World extends Partial<
  Pick<
    ClusterSnapshot,
    'conflictingGuests' | 'usedAliases' | 'isReplicating' | 'isPaused' | 'newWork' | 'dueWork'
  >
> {
  readonly templates: readonly SnapshotTemplate[];
  readonly policy?: ReplicationPolicyInput;
  /** The nodes that are not online. */
  readonly nodes?: Readonly<Record<string, NodeState>>;
  readonly aliases?: Readonly<Record<string, string>>;
  /** The version of each channel. */
  readonly channels?: Readonly<Record<string, number | null>>;
  readonly revoked?: readonly number[];
  readonly retired?: readonly number[];
  /** Whether Template Hub built the originals, so that it may rename them. */
  readonly isBuilt?: boolean;
  readonly blockers?: readonly WorldBlocker[];
  readonly step?: Pick<SnapshotStep, 'sourceVmid' | 'targetNode' | 'phase'> & Partial<SnapshotStep>;
}

type Change = Partial<SnapshotTemplate>;

/** Version 2 has the VMID 200, and is on pve1. */
export function original(version: number, change: Change = {}): SnapshotTemplate {
  const vmid = change.vmid ?? version * 100;
  return {
    id: vmid,
    vmid,
    clusterId,
    node: 'pve1',
    name: `deb-${version}`,
    assignedName: null,
    kind: 'QEMU',
    state: 'PRESENT',
    integrity: 'VERIFIED',
    integrityCode: null,
    integrityDetail: null,
    generation: `guest-${vmid}`,
    buildId: `build-${version}`,
    versionId: version,
    isReplica: false,
    isClassTemplate: false,
    isBaseCopy: false,
    replicate: false,
    classId: null,
    sourceVmid: null,
    sourceClusterId: null,
    mayBeNewer: false,
    reopenedAt: null,
    hasLostMarker: false,
    hasStaleBase: false,
    sourceGeneration: null,
    diskBytes: 1024n,
    storageNames: 'lvm',
    cloneStorageNames: change.storageNames === undefined ? 'lvm' : change.storageNames,
    onSharedStorage: false,
    tags: '',
    pool: null,
    configDigest: null,
    ...change,
  };
}

/** The replica of version 2 on pve3 has the VMID 203. */
export function replica(version: number, node: number, change: Change = {}): SnapshotTemplate {
  const sourceVmid = version * 100;
  return original(version, {
    vmid: sourceVmid + node,
    node: `pve${node}`,
    name: `deb-${version}-replica`,
    versionId: null,
    isReplica: true,
    sourceVmid,
    sourceGeneration: `guest-${sourceVmid}`,
    ...change,
  });
}

export function buildSnapshot(world: World): { cluster: ClusterSnapshot; catalog: Catalog } {
  const { templates, aliases = {}, channels = {}, revoked = [], retired = [], step } = world;
  const policy = replicationPolicySchema.parse(world.policy ?? {});
  const unset = {
    vmid: null,
    remoteClusterId: null,
    errorCode: null,
    errorMessage: null,
    errorCause: null,
  };
  const cluster: ClusterSnapshot = {
    id: clusterId,
    policy,
    templates,
    nodes: nodeNames.map((name) => ({
      name,
      state: world.nodes?.[name] ?? 'ONLINE',
      lastErrorCode: null,
      lastErrorMessage: null,
      version: null,
    })),
    storages: nodeNames.flatMap((node) =>
      ['lvm', 'nas'].map((name) => ({ node, name, shared: name === 'nas', active: true, enabled: true })),
    ),
    failures:
      step?.phase === 'FAILED'
        ? [
            failedAttempt({
              sourceVmid: step.sourceVmid,
              sourceGeneration: step.sourceGeneration ?? `guest-${step.sourceVmid}`,
              message: step.errorMessage ?? '',
              ...(step.remoteClusterId
                ? { kind: 'TRANSFER', linkTo: step.remoteClusterId }
                : { node: step.targetNode }),
            }),
          ]
        : [],
    steps: step
      ? [{ id: 1, clusterId, sourceGeneration: `guest-${step.sourceVmid}`, ...unset, ...step }]
      : [],
    blockers: (world.blockers ?? []).map(
      ({ node, kind = 'BLOCKED', code = 'NO_SPACE', ...found }, index) => ({
        id: index + 1,
        clusterId,
        templateId: found.original.id,
        subject: 'replicas',
        node,
        linkTo: null,
        kind,
        code,
        message: code,
        cause: null,
        basis: hashBlockerInputs(
          found.original,
          found.policy ? replicationPolicySchema.parse(found.policy) : policy,
        ),
      }),
    ),
    isAvailable: true,
    quorate: null,
    isReplicating: world.isReplicating ?? false,
    conflictingGuests: world.conflictingGuests ?? [],
    usedAliases: world.usedAliases ?? [],
    isPaused: world.isPaused ?? false,
    newWork: world.newWork,
    dueWork: world.dueWork ?? [],
    imported: new Set(),
    recorded: new Set(templates.map(({ vmid, generation }) => `${vmid} ${generation}`)),
  };
  const family = {
    id: 1,
    name: 'deb',
    dormant: false,
    claims: { names: ['deb-*'] },
    aliases,
    hasChannelTags: false,
    hasRetention: false,
    confirmedChannels: [],
    versions: versionIds.map((id) => ({
      id,
      name: String(id),
      isRetired: retired.includes(id),
      isRevoked: revoked.includes(id),
    })),
    channels: Object.entries(channels).map(([name, versionId]) => ({ name, versionId, previous: null })),
  };
  const toBuilds = (ids: readonly number[]) => new Set(ids.map((id) => `build-${id}`));
  const built = toBuilds(world.isBuilt ? versionIds : []);
  const builds = {
    revoked: toBuilds(revoked),
    built,
    abandoned: new Map(),
    formerlyPromoted: new Set<string>(),
  };
  return { cluster, catalog: { families: [family], links: [], ...builds } };
}

export function evaluate(world: World): { cluster: ClusterEvaluation; evaluation: Evaluation } {
  const snapshot = buildSnapshot(world);
  const cluster = evaluateCluster(snapshot.cluster, snapshot.catalog);
  return { cluster, evaluation: { ...snapshot.catalog, clusters: [cluster] } };
}

export function getShownName({ name, assignedName }: SnapshotTemplate): string {
  return assignedName ?? name;
}

/**
 * Gives the templates their desired names until these are stable, and returns every state on the way.
 *
 * @param order - Sorts the renames of one pass, which all stem from the same evaluation.
 */
export function traceRenames(start: World, order = (ids: number[]) => ids): World[] {
  const states = [start];
  let world = start;
  for (let pass = 0; pass < 10; pass += 1) {
    const { names, newUsedAliases = world.usedAliases } = evaluate(world).cluster;
    const renamed = world.templates.flatMap((row) => {
      const desired = names.get(row.id);
      if (!desired || (toProxmoxName(desired) === getShownName(row) && desired.assigned === row.assignedName))
        return [];
      return { ...row, name: desired.regular, assignedName: desired.assigned };
    });
    if (renamed.length === 0) return states;
    for (const id of order(renamed.map((row) => row.id))) {
      const next = renamed.find((row) => row.id === id);
      const templates = world.templates.map((row) => (row.id === next?.id ? next : row));
      world = { ...world, templates, usedAliases: newUsedAliases };
      states.push(world);
    }
  }
  throw new Error('The names do not become stable');
}

export function settleNames(world: World): World {
  return traceRenames(world).at(-1) ?? world;
}

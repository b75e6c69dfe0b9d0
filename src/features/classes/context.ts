import { isClassDeleted } from '../../domain/class-deletion.ts';
import type { TeacherLimits } from '../../domain/teacher-limits.ts';
import { describeUnknownCluster } from '../../domain/unknown-cluster.ts';
import type { ClusterScanned, JobService } from '../../jobs/index.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import type { Log } from '../../lib/log.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isProxmoxError, type ProxmoxErrorCode } from '../../proxmox/errors.ts';
import { computeRetryDelay, withRetries } from '../../proxmox/http/retry.ts';
import { wrapClient } from '../../proxmox/wrapper.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import type { ChannelSource } from '../lookups/index.ts';
import type { Replicator } from '../replication/index.ts';
import { ClassError } from './errors.ts';
import type { ClassRow } from './model.ts';

/** Dependencies of the class operations that contact Proxmox. */
export interface ClassContext extends ClassServiceOptions {
  jobs: Pick<JobService, 'submit'>;
  replicator: Pick<Replicator, 'scan' | 'readPolicies' | 'planBase'>;
}

/** What classes need to know about families and their builds. */
export interface FamilyFacts {
  readonly channels: ChannelSource;
  /** Lists the aliases of all families as they are defined, so they may contain a placeholder for the node. */
  listAliases(database: Database): Promise<string[]>;
  /** Returns the settings of a build. Undefined unless it was made from a cloud image. */
  readBuildSettings(store: Store, buildId: string): Promise<{ cloudConfig?: unknown } | undefined>;
}

/** Dependencies of the class service. `jobs` and `replicator` are absent in offline mode. */
export interface ClassServiceOptions {
  store: Store;
  familyFacts: FamilyFacts;
  jobs?: Pick<JobService, 'submit'>;
  replicator?: Pick<Replicator, 'scan' | 'readPolicies' | 'planBase'>;
  /** Proxmox clients, keyed by cluster ID. */
  clients: ReadonlyMap<string, ProxmoxClient>;
  /** The configured limits for teachers. Other clusters have the default limits. */
  clusters?: readonly { id: string; teachers?: TeacherLimits }[];
  /** Whether the requests come from a teacher. */
  isTeacher?: boolean;
  clock: Clock;
  random: Random;
  logger: Log<'info' | 'warn'>;
}

/** Number of failed scans after which a cluster is considered unreachable. */
const maxScanAttempts = 3;

/** A class that has a cluster and a VMID range. */
export interface LocatedClass extends ClassRow {
  clusterId: string;
  vmidFirst: number;
  vmidLast: number;
}

/** A class that also has a source template, and can therefore be deployed. */
export interface DeployableClass extends LocatedClass {
  sourceVmid: number;
}

/** Loads a class by ID. Throws `CLASS_NOT_FOUND` if the class does not exist. */
export async function findClass(database: Pick<Database, 'class'>, classId: number): Promise<ClassRow> {
  const classRow = await database.class.findUnique({ where: { id: classId } });
  if (classRow !== null) return classRow;
  const message = `Class ${classId} does not exist. Check the ID, or create the class first (createClass) and use the ID that it gets.`;
  throw new ClassError('CLASS_NOT_FOUND', message, { field: ['classId'] });
}

/** Loads a class that has not been deleted. Throws `CLASS_NOT_FOUND` or `CLASS_DELETED`. */
export async function findLiveClass(database: Pick<Database, 'class'>, classId: number): Promise<ClassRow> {
  const classRow = await findClass(database, classId);
  if (isClassDeleted(classRow)) {
    throw new ClassError('CLASS_DELETED', `Class "${classRow.name}" was deleted. Create a new class.`, {
      field: ['classId'],
    });
  }
  return classRow;
}

/** Loads a class for deployment. Throws `CLASS_NOT_FOUND`, `CLASS_DELETED` or `CLASS_NOT_DEPLOYED`. */
export async function findDeployableClass(
  database: Pick<Database, 'class'>,
  classId: number,
): Promise<DeployableClass> {
  const classRow = await findLiveClass(database, classId);
  const { clusterId, sourceVmid, vmidFirst, vmidLast } = classRow;
  if (clusterId !== null && sourceVmid !== null && vmidFirst !== null && vmidLast !== null) {
    return { ...classRow, clusterId, sourceVmid, vmidFirst, vmidLast };
  }
  const message = `Class "${classRow.name}" was imported without a cluster, source template or VMID range, so it cannot be deployed. Create a new class.`;
  throw new ClassError('CLASS_NOT_DEPLOYED', message, { field: ['classId'] });
}

/**
 * Returns the cluster's Proxmox client, wrapped to retry failed reads.
 *
 * @throws {ClassError} `CLUSTER_NOT_FOUND`
 */
export function getRetryingClient(
  { clients }: Pick<ClassServiceOptions, 'clients'>,
  clusterId: string | null,
): ProxmoxClient {
  const client = clusterId === null ? undefined : clients.get(clusterId);
  if (client !== undefined) return createRetryingClient(client);
  const message = describeUnknownCluster(clusterId ?? '', [...clients.keys()]);
  throw new ClassError('CLUSTER_NOT_FOUND', message, { field: ['clusterId'] });
}

/**
 * Scans a cluster so that the plan for a class with the given original uses a current inventory.
 *
 * @throws {ClassError} `CLUSTER_UNREACHABLE` or `NO_QUORUM`
 */
export async function refreshInventory(
  context: ClassContext,
  clusterId: string,
  sourceVmid: number | null,
): Promise<void> {
  const report = await scanWithRetries(context, clusterId, sourceVmid === null ? [] : [sourceVmid]);
  if (report?.reached !== true) {
    const reason = report?.errorMessage ?? 'no response';
    throw new ClassError('CLUSTER_UNREACHABLE', `Cannot scan cluster "${clusterId}": ${reason}`);
  }
  const cluster = await context.store.prisma.cluster.findUnique({ where: { id: clusterId } });
  if (cluster?.quorate !== false) return;
  const message = `Cluster "${clusterId}" has no quorum and cannot accept changes. Bring its nodes back online first.`;
  throw new ClassError('NO_QUORUM', message);
}

async function scanWithRetries(
  { replicator, clock, random }: ClassContext,
  clusterId: string,
  vmids: readonly number[],
): Promise<ClusterScanned | undefined> {
  for (let attempt = 1; ; attempt += 1) {
    const [report] = await replicator.scan(clusterId, [], { vmids });
    if (report?.reached === true || attempt === maxScanAttempts) return report;
    await clock.sleep(computeRetryDelay(attempt, random));
  }
}

/** Maximum attempts per request. */
const attempts = 4;

/** Proxmox error codes that indicate a temporary failure and cause a read to be retried. */
const transientErrorCodes: readonly ProxmoxErrorCode[] = [
  'UNREACHABLE',
  'TIMEOUT',
  'OUTCOME_UNKNOWN',
  'MALFORMED_RESPONSE',
  'WORKER_NOT_STARTED',
  'SERVER_ERROR',
  'LOCKED',
  'LOCK_TIMEOUT',
];

/**
 * Wraps a client so that GET requests are retried after transient errors. Planning needs many reads, and a
 * single failure would abort the whole operation. Writes are not retried.
 */
export function createRetryingClient(client: ProxmoxClient): ProxmoxClient {
  const { clock, random } = client;
  return wrapClient(client, (call) => {
    if (call.method !== 'GET') return client.call(call);
    const repeatable = (error: unknown) => isProxmoxError(error, ...transientErrorCodes);
    return withRetries({ clock, random, signal: call.signal, attempts, repeatable }, () => client.call(call));
  });
}

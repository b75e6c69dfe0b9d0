import type { Clock, Random } from '../../lib/clock.ts';
import { describeUnknownCluster } from '../../lib/suggestions.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isProxmoxError, type ProxmoxErrorCode } from '../../proxmox/errors.ts';
import { computeRetryDelay, withRetries } from '../../proxmox/http/retry.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import type { Replicator, ScanReport } from '../replication/index.ts';
import { ClassError } from './errors.ts';
import type { ClassRow } from './model.ts';

/** What the class service tells; a pino logger fits. */
export interface ClassLogger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}

/** What the operations on classes work with. */
export interface ClassContext extends ClassServiceOptions {
  replicator: Pick<Replicator, 'scan' | 'submit'>;
}

/** What is left of it on a server that does not contact Proxmox. */
export interface ClassServiceOptions {
  store: Store;
  replicator?: Pick<Replicator, 'scan' | 'submit'>;
  /** By cluster id. */
  clients: ReadonlyMap<string, ProxmoxClient>;
  clock: Clock;
  random: Random;
  logger: ClassLogger;
}

/** Tries of a scan before a cluster counts as unreachable. */
const maxScanAttempts = 3;

/** A class that can have machines: it has a cluster, an original and a range of ids. */
export interface DeployableClass extends ClassRow {
  clusterId: string;
  sourceVmid: number;
  vmidFirst: number;
  vmidLast: number;
}

/** @throws ClassError CLASS_NOT_FOUND */
export async function findClass(database: Pick<Database, 'class'>, classId: number): Promise<ClassRow> {
  const found = await database.class.findUnique({ where: { id: classId } });
  if (found !== null) return found;
  throw new ClassError('CLASS_NOT_FOUND', `There is no class ${classId}.`, { field: ['classId'] });
}

/** @throws ClassError CLASS_NOT_FOUND, CLASS_DELETED, CLASS_NOT_DEPLOYED */
export async function findDeployableClass(
  database: Pick<Database, 'class'>,
  classId: number,
): Promise<DeployableClass> {
  const found = await findClass(database, classId);
  if (found.state === 'DELETED' || found.state === 'DELETING') {
    throw new ClassError('CLASS_DELETED', `Class "${found.name}" was deleted; create a new one.`, {
      field: ['classId'],
    });
  }
  const { clusterId, sourceVmid, vmidFirst, vmidLast } = found;
  if (clusterId !== null && sourceVmid !== null && vmidFirst !== null && vmidLast !== null) {
    return { ...found, clusterId, sourceVmid, vmidFirst, vmidLast };
  }
  const message = `Class "${found.name}" has no cluster, original or range of ids: it was imported. Create a new class.`;
  throw new ClassError('CLASS_NOT_DEPLOYED', message, { field: ['classId'] });
}

/** The client of a cluster, one that asks again before it gives up. @throws ClassError CLUSTER_NOT_FOUND */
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
 * Scans the cluster of a class, so that rows are as fresh as they can be.
 *
 * @throws ClassError CLUSTER_UNREACHABLE, NO_QUORUM
 */
export async function refreshInventory(context: ClassContext, clusterId: string): Promise<void> {
  const report = await scanWithRetries(context, clusterId);
  if (report?.reached !== true) {
    const reason = report?.errorMessage ?? 'it does not answer';
    throw new ClassError('CLUSTER_UNREACHABLE', `Cluster "${clusterId}" cannot be reached: ${reason}`);
  }
  const cluster = await context.store.prisma.cluster.findUnique({ where: { id: clusterId } });
  if (cluster?.quorate !== false) return;
  const message = `Cluster "${clusterId}" has no quorum, so nothing can be changed. Bring its nodes back first.`;
  throw new ClassError('NO_QUORUM', message);
}

async function scanWithRetries(
  { replicator, clock, random }: ClassContext,
  clusterId: string,
): Promise<ScanReport | undefined> {
  for (let tried = 1; ; tried += 1) {
    const [report] = await replicator.scan(clusterId);
    if (report?.reached === true || tried === maxScanAttempts) return report;
    await clock.sleep(computeRetryDelay(tried, random));
  }
}

/** Tries of one question. */
const attempts = 4;

/** What a moment later may be answered: the cluster was reached just before. */
const transientErrorCodes: readonly ProxmoxErrorCode[] = [
  'UNREACHABLE',
  'TIMEOUT',
  'OUTCOME_UNKNOWN',
  'MALFORMED_ANSWER',
  'WORKER_NOT_STARTED',
  'SERVER_ERROR',
  'LOCKED',
  'LOCK_TIMEOUT',
];

/**
 * A client that asks again before it gives up. A plan takes many answers, and one that is missing would be a refusal of
 * the whole; changes are passed on as they are.
 */
export function createRetryingClient(client: ProxmoxClient): ProxmoxClient {
  const { clusterId, isRoot, clock, random } = client;
  return {
    clusterId,
    isRoot,
    clock,
    random,
    call: (call) => {
      if (call.method !== 'GET') return client.call(call);
      const repeatable = (error: unknown) => isProxmoxError(error, ...transientErrorCodes);
      return withRetries({ clock, random, signal: call.signal, attempts, repeatable }, () =>
        client.call(call),
      );
    },
    certificateEnd: () => client.certificateEnd(),
    close: () => client.close(),
  };
}

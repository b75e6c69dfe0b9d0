/** Reads and deletes the imported records that match no cluster (`domain/unmatched-records.ts`). Never contacts Proxmox. */
import type { Prisma } from '../../prisma/types.ts';
import { assertUnchanged, type Confirmed } from '../domain/confirmation.ts';
import {
  countByAddress,
  isUnmatchedCluster,
  unknownAddress,
  type UnmatchedAddress,
} from '../domain/unmatched-records.ts';
import { digest } from '../lib/digest.ts';
import { formatEndpoint, listEndpointAliases } from '../lib/endpoint.ts';
import { HubError } from '../lib/hub-error.ts';
import type { ConfiguredCluster } from '../store/clusters.ts';
import type { Database } from '../store/database.ts';
import type { Store } from '../store/store.ts';

/** Matches unmatched templates or classes. Must agree with `isUnmatchedCluster`. */
const whereUnmatched = { OR: [{ clusterId: null }, { cluster: { configured: false, lastScanAt: null } }] };

/** Lists the addresses of the unmatched templates. */
export async function readUnmatchedAddresses({
  template,
}: Pick<Database, 'template'>): Promise<UnmatchedAddress[]> {
  // Every health check runs this. A single query with OR could not use an index, and would read all templates.
  const reads = whereUnmatched.OR.map((where) => template.findMany({ where, select: { clusterIp: true } }));
  return countByAddress((await Promise.all(reads)).flat());
}

/** A database record that `forgetCluster` deletes. */
export interface ImportedRecord {
  readonly kind: 'CLUSTER' | 'TEMPLATE' | 'CLASS' | 'VM';
  readonly name: string | null;
  readonly vmid?: number | null;
  readonly node?: string | null;
}

interface ForgetRequest extends Confirmed {
  /** A cluster's ID or address. */
  readonly cluster: string;
  readonly dryRun?: boolean | null;
  /** Must repeat `cluster`, except in a dry run. */
  readonly confirm?: string | null;
}

interface Dependencies {
  readonly store: Store;
  /** The entries of a clusters file that the database may not know yet. They count as configured. */
  readonly clusters?: readonly ConfiguredCluster[];
}

export interface ImportedRecordService {
  /** See `forgetCluster`. */
  forget(request: ForgetRequest): Promise<ImportedRecord[]>;
}

/** Creates the service, which also works in offline mode. */
export function createImportedRecordService(dependencies: Dependencies): ImportedRecordService {
  return { forget: (request) => forgetCluster(dependencies, request) };
}

/**
 * Deletes the unmatched records of a cluster ID or address in one transaction, and returns them.
 *
 * @throws {HubError} `CLUSTER_NOT_FOUND`, `CONFIRMATION_NEEDED`, or `CLUSTER_IN_USE` if the cluster is configured or
 * was ever scanned.
 */
export function forgetCluster(
  { store, clusters = [] }: Dependencies,
  { cluster, dryRun, confirm, expectedDigest }: ForgetRequest,
): Promise<ImportedRecord[]> {
  return store.transaction(async (database) => {
    const selection = await selectRecords(database, cluster);
    const names = [cluster, ...selection.clusterIds];
    const entry = clusters.find((row) =>
      [row.id, ...listEndpointAliases(row)].some((name) => names.includes(name)),
    );
    if (entry) throw createRefusal({ id: entry.id, configured: true });
    const records = await readRecords(database, selection);
    assertUnchanged({ expectedDigest }, digest(records), 'The list of records');
    if (dryRun) return records;
    if (confirm !== cluster) {
      const message = `This deletes the imported records of ${cluster}. To continue, repeat the request with confirm: "${cluster}".`;
      throw new HubError('CONFIRMATION_NEEDED', message);
    }
    await deleteRecords(database, selection);
    return records;
  });
}

interface Selection {
  readonly clusterIds: string[];
  readonly classIds: number[];
  readonly templates: Prisma.TemplateWhereInput;
}

/** An ID takes precedence over an address. Records with the address of a cluster in use may describe its guests. */
async function selectRecords(database: Database, target: string): Promise<Selection> {
  const clusters = await database.cluster.findMany({ orderBy: { id: 'asc' } });
  const byId = clusters.find(({ id }) => id === target);
  const named = byId ? [byId] : clusters.filter((row) => [row.host, formatEndpoint(row)].includes(target));
  const used = named.find((row) => !isUnmatchedCluster(row));
  if (used) throw createRefusal(used);
  const clusterIds = named.map(({ id }) => id);
  const addresses = target === unknownAddress ? [target, '', null] : [target];
  const atAddress = byId ? [] : addresses.map((clusterIp) => ({ clusterIp }));
  const templates = { AND: [whereUnmatched, { OR: [{ clusterId: { in: clusterIds } }, ...atAddress] }] };
  const rows = await database.template.findMany({ where: templates, select: { id: true } });
  if (rows.length > 0 || clusterIds.length > 0) {
    const classIds = await selectClasses(database, clusterIds, new Set(rows.map(({ id }) => id)));
    return { clusterIds, classIds, templates };
  }
  const known = (await readUnmatchedAddresses(database)).map(({ address }) => address).join(', ') || 'none';
  const message = `No imported records have the cluster ID or address "${target}". Unmatched addresses: ${known}.`;
  throw new HubError('CLUSTER_NOT_FOUND', message);
}

function createRefusal({ id, configured }: { id: string; configured: boolean }): HubError {
  const reason = configured ? 'is configured' : 'has been scanned';
  const message = `Cluster ${id} ${reason}, so its records are kept. Only imported records that match no cluster can be forgotten. If some have this cluster's address, repeat the import to connect them.`;
  return new HubError('CLUSTER_IN_USE', message);
}

/** Selects the imported classes of these clusters or templates. A class that has any other template is kept. */
async function selectClasses(
  database: Database,
  clusterIds: readonly string[],
  templateIds: ReadonlySet<number | null>,
): Promise<number[]> {
  const classes = await database.class.findMany({
    where: { ...whereUnmatched, imported: true },
    select: { id: true, clusterId: true, sourceTemplateId: true, templates: { select: { id: true } } },
  });
  return classes
    .filter(({ templates }) => templates.every(({ id }) => templateIds.has(id)))
    .filter(({ clusterId, sourceTemplateId, templates }) =>
      clusterId === null
        ? templates.length > 0 || templateIds.has(sourceTemplateId)
        : clusterIds.includes(clusterId),
    )
    .map(({ id }) => id);
}

async function readRecords(database: Database, selection: Selection): Promise<ImportedRecord[]> {
  const guests = { select: { name: true, vmid: true, node: true }, orderBy: { vmid: 'asc' } } as const;
  const classId = { in: selection.classIds };
  const templates = await database.template.findMany({ ...guests, where: selection.templates });
  const classes = await database.class.findMany({ where: { id: classId }, orderBy: { id: 'asc' } });
  const machines = await database.classMachine.findMany({ ...guests, where: { classId } });
  return [
    ...selection.clusterIds.map((name): ImportedRecord => ({ kind: 'CLUSTER', name })),
    ...templates.map((row): ImportedRecord => ({ kind: 'TEMPLATE', ...row })),
    ...classes.map(({ name }): ImportedRecord => ({ kind: 'CLASS', name })),
    ...machines.map((row): ImportedRecord => ({ kind: 'VM', ...row })),
  ];
}

async function deleteRecords(
  database: Database,
  { clusterIds, classIds, templates }: Selection,
): Promise<void> {
  await database.template.deleteMany({ where: templates });
  await database.classMachine.deleteMany({ where: { classId: { in: classIds } } });
  await database.class.deleteMany({ where: { id: { in: classIds } } });
  // A class that is kept loses its cluster, and so do its VMs.
  const detach = { where: { clusterId: { in: clusterIds } }, data: { clusterId: null } };
  await database.class.updateMany(detach);
  await database.classMachine.updateMany(detach);
  await database.cluster.deleteMany({ where: { id: { in: clusterIds } } });
}

import type { Prisma } from '../../../../prisma/types.ts';
import { defaultProxmoxPort } from '../../../domain/defaults.ts';
import { isUnmatchedCluster } from '../../../domain/unmatched-records.ts';
import { isSourceBase } from '../../../inventory/lineage/base-copies.ts';
import { formatEndpoint, listEndpointAliases, type ClusterEndpoints } from '../../../lib/endpoint.ts';
import { getTable, type LegacyTable, type LegacyTables } from '../legacy-database.ts';
import type { ImportNotes } from '../report.ts';
import type { StoredContent } from '../stored-content.ts';
import {
  convertDate,
  convertFlag,
  maxInteger,
  readFlag,
  readId,
  readInteger,
  readNumber,
  readText,
  type LegacyRow,
} from '../values.ts';

/** The importable content of a legacy database, still using legacy IDs. */
export interface LegacyContent {
  readonly clusters: ClusterIndex;
  readonly templates: readonly TemplateDraft[];
  readonly classes: readonly ClassDraft[];
  readonly machines: readonly MachineDraft[];
}

export interface ConversionOptions {
  /** Clusters already in the database. */
  readonly stored: StoredContent['clusters'];
  /** Clusters from the clusters file. */
  readonly named: readonly ClusterDraft[];
  readonly now: Date;
  readonly notes: ImportNotes;
}

/** Legacy tables that are not imported, with the reason shown in the report. */
const skippedTables: Readonly<Record<string, string>> = {
  users: 'accounts and passwords are not imported; imported records keep the user name of their owner',
  class_enrollments: 'Template Hub does not manage enrollments',
  class_co_owners: 'Template Hub supports one teacher per class',
  system_settings: 'Template Hub is configured through environment variables and the clusters file',
};

/** Converts legacy tables to rows in the current schema, without comparing them with existing rows. */
export function convertLegacy(tables: LegacyTables, options: ConversionOptions): LegacyContent {
  const { notes, now } = options;
  const legacyClusters = convertClusters(getTable(tables, 'clusters').rows, notes);
  const clusters = indexClusters(
    [...options.stored.filter((row) => !isUnmatchedCluster(row)), ...options.named],
    [...options.stored.filter(isUnmatchedCluster), ...legacyClusters],
  );
  const context = { clusters, users: readUsers(tables), now, notes };
  const templates = convertTemplates(getTable(tables, 'templates'), context);
  const classes = convertClasses(getTable(tables, 'classes').rows, templates, context);
  const machines = convertMachines(getTable(tables, 'vm_assignments').rows, classes, context);
  reportSkippedTables(tables, notes);
  return { clusters, templates, classes, machines };
}

function readUsers(tables: LegacyTables): ReadonlyMap<number, string> {
  return new Map(
    getTable(tables, 'users').rows.flatMap((row): [number, string][] => {
      const id = readInteger(row['id']);
      const name = readText(row['username']);
      return id !== undefined && name ? [[id, name]] : [];
    }),
  );
}

function reportSkippedTables(tables: LegacyTables, notes: ImportNotes): void {
  for (const [table, reason] of Object.entries(skippedTables)) {
    const { rows } = getTable(tables, table);
    if (rows.length > 0) notes.skipped.push({ table, reason: `${rows.length} rows: ${reason}` });
  }
}

/** A cluster without its credentials. */
export interface ClusterDraft extends ClusterEndpoints {
  readonly id: string;
  readonly name: string;
}

/** Looks up clusters by ID or by current or former host. */
export interface ClusterIndex {
  readonly clusters: readonly ClusterDraft[];
  findByHost(host: string | null | undefined): ClusterDraft | undefined;
  has(id: string): boolean;
  /** Returns whether the ID is that of a cluster that is configured or was ever scanned. */
  isMatched(id: string | null | undefined): boolean;
}

function convertClusters(rows: readonly LegacyRow[], notes: ImportNotes): ClusterDraft[] {
  return rows.flatMap((row) => {
    const id = readText(row['cluster_id'])?.trim();
    const host = readText(row['host'])?.trim();
    const rowId = readInteger(row['id']);
    if (!id || !host) {
      notes.skipped.push({ table: 'clusters', id: rowId, reason: 'cluster_id or host is missing' });
      return [];
    }
    if (readText(row['password'])) {
      const reason = `the password of cluster ${id} was not imported; add it to the clusters file`;
      notes.skipped.push({ table: 'clusters', id: rowId, reason });
    }
    return [
      {
        id,
        name: readText(row['name'])?.trim() || id,
        host,
        port: readInteger(row['port']) ?? defaultProxmoxPort,
      },
    ];
  });
}

/**
 * Indexes configured and legacy clusters together. Configured clusters may share a host, whereas legacy
 * clusters are identified by host alone. The first cluster with a given ID or address wins, and later hosts
 * with the same ID become its aliases.
 */
function indexClusters(configured: readonly ClusterDraft[], legacy: readonly ClusterDraft[]): ClusterIndex {
  const byId = new Map<string, ClusterDraft>();
  const idByAddress = new Map<string, string>();
  const add = (cluster: ClusterDraft, id = cluster.id) => {
    if (!byId.has(id)) byId.set(id, cluster);
    for (const address of listEndpointAliases(cluster))
      if (!idByAddress.has(address)) idByAddress.set(address, id);
  };
  for (const cluster of configured) add(cluster, idByAddress.get(formatEndpoint(cluster)));
  for (const cluster of legacy) add(cluster, idByAddress.get(cluster.host));
  return {
    clusters: [...byId.values()],
    findByHost: (host) => byId.get(idByAddress.get(host ?? '') ?? ''),
    has: (id) => byId.has(id),
    isMatched: (id) => configured.some((cluster) => cluster.id === id),
  };
}

type TemplateData = Omit<Prisma.TemplateCreateManyInput, 'id'>;

/** A template row to import, before its ID is assigned. Its references still use legacy IDs. */
export interface TemplateDraft extends TemplateData {
  readonly legacyId?: number;
  readonly clusterId: string | null;
  readonly clusterIp: string | null;
  readonly node: string | null;
  readonly isReplica: boolean;
  readonly isClassTemplate: boolean;
  readonly sourceVmid: number | null;
  readonly createdAt: Date;
  lastVerifiedAt: Date | null;
  classId: number | null;
  originalTemplateId: number | null;
}

export interface ConversionContext {
  readonly clusters: ClusterIndex;
  /** User names by legacy ID. */
  readonly users: ReadonlyMap<number, string>;
  /** The time to use for rows that have no creation time. */
  readonly now: Date;
  readonly notes: ImportNotes;
}

const mebibyte = 1024 ** 2;
const gibibyte = 1024 ** 3;
const trackingColumns = [
  'is_replica',
  'source_vmid',
  'source_node',
  'is_class_template',
  'class_id',
  'last_verified_at',
];

/** Converts any schema version of the `templates` table, skipping rows without a valid VMID. */
function convertTemplates(table: LegacyTable, context: ConversionContext): TemplateDraft[] {
  reportMissingColumns(table.columns, context.notes);
  const drafts = table.rows.flatMap((row) => {
    const vmid = readInteger(row['proxmox_vmid']);
    if (vmid === undefined || Math.abs(vmid) > maxInteger) {
      const reason = `proxmox_vmid ${JSON.stringify(row['proxmox_vmid'])} is not a valid VMID`;
      context.notes.skipped.push({ table: 'templates', id: readInteger(row['id']), reason });
      return [];
    }
    return [convertTemplate(row, vmid, context)];
  });
  const bases = drafts.filter(({ isClassTemplate }) => isClassTemplate);
  return drafts.map((draft) => ({ ...draft, isBaseCopy: bases.some((base) => isSourceBase(base, draft)) }));
}

function reportMissingColumns(columns: readonly string[], notes: ImportNotes): void {
  const missing = trackingColumns.filter((column) => !columns.includes(column));
  if (missing.length === 0) return;
  const reason = `missing columns were imported as false or null: ${missing.join(', ')}`;
  notes.repaired.push({ table: 'templates', reason });
}

function convertTemplate(row: LegacyRow, vmid: number, context: ConversionContext): TemplateDraft {
  const clusterIp = readText(row['cluster_ip']) ?? null;
  const cluster = context.clusters.findByHost(clusterIp);
  const legacyId = readId(row['id']);
  const reportRepair = (reason: string) =>
    context.notes.repaired.push({ table: 'templates', id: legacyId, reason });
  return {
    legacyId,
    name: readText(row['name']) ?? '',
    vmid,
    clusterIp: cluster?.host ?? clusterIp,
    clusterId: cluster?.id ?? null,
    node: readText(row['node']) ?? null,
    isReplica: convertFlag(row, 'is_replica', reportRepair),
    sourceVmid: readInteger(row['source_vmid']) ?? null,
    sourceNode: readText(row['source_node']) ?? null,
    isClassTemplate: convertFlag(row, 'is_class_template', reportRepair),
    classId: readId(row['class_id']) ?? null,
    originalTemplateId: readId(row['original_template_id']) ?? null,
    createdBy: findUser(row['created_by_id'], context.users, reportRepair),
    createdAt: convertDate(row, 'created_at', reportRepair) ?? context.now,
    lastVerifiedAt: convertDate(row, 'last_verified_at', reportRepair),
    imported: true,
    ...convertSpecs(row),
  };
}

/** Converts the CPU, memory and disk details that some legacy databases store for a template. */
function convertSpecs(
  row: LegacyRow,
): Pick<
  TemplateData,
  'cores' | 'memoryBytes' | 'diskBytes' | 'storageNames' | 'cloneStorageNames' | 'osType'
> {
  const cores = readInteger(row['cpu_cores']);
  const memory = readNumber(row['memory_mb']);
  const disk = readNumber(row['disk_size_gb']);
  return {
    cores: cores === undefined ? null : cores * (readInteger(row['cpu_sockets']) ?? 1),
    memoryBytes: memory === undefined ? null : BigInt(Math.round(memory * mebibyte)),
    diskBytes: disk === undefined ? null : BigInt(Math.round(disk * gibibyte)),
    storageNames: readText(row['disk_storage']) ?? null,
    cloneStorageNames: readText(row['disk_storage']) ?? null,
    osType: readText(row['os_type']) ?? null,
  };
}

function findUser(
  value: unknown,
  users: ReadonlyMap<number, string>,
  reportRepair: (reason: string) => void,
): string | null {
  const id = readInteger(value);
  if (id === undefined) return null;
  const name = users.get(id);
  if (name === undefined)
    reportRepair(`created_by_id ${id} refers to an unknown user and was imported as null`);
  return name ?? null;
}

type ClassData = Omit<Prisma.ClassCreateManyInput, 'id'>;

/** A class row to import, before its database ID is assigned. */
export interface ClassDraft extends ClassData {
  readonly legacyId?: number;
  readonly createdAt: Date;
  sourceTemplateId: number | null;
  joinToken: string | null;
}

/** Legacy class columns that have a dedicated field. Other non-null columns are saved in `settings`. */
const mappedClassColumns = new Set([
  'id',
  'name',
  'description',
  'teacher_id',
  'template_id',
  'join_token',
  'token_expires_at',
  'token_never_expires',
  'vmid_prefix',
  'deployment_node',
  'deployment_cluster',
  'created_at',
  'updated_at',
]);

/**
 * Converts the `classes` table. The source of a class is the original that its class template was cloned
 * from.
 */
function convertClasses(
  rows: readonly LegacyRow[],
  templates: readonly TemplateDraft[],
  context: ConversionContext,
): ClassDraft[] {
  const templatesById = new Map(templates.map((template) => [template.legacyId, template]));
  return rows.map((row) => {
    const classTemplate = templatesById.get(readId(row['template_id']));
    const original = classTemplate?.originalTemplateId
      ? templatesById.get(classTemplate.originalTemplateId)
      : undefined;
    return convertClass(row, original ?? classTemplate, context);
  });
}

function convertClass(
  row: LegacyRow,
  source: TemplateDraft | undefined,
  context: ConversionContext,
): ClassDraft {
  const legacyId = readId(row['id']);
  const reportRepair = (reason: string) =>
    context.notes.repaired.push({ table: 'classes', id: legacyId, reason });
  const cluster = readText(row['deployment_cluster']);
  return {
    legacyId,
    name: readText(row['name']) ?? '',
    teacher: context.users.get(readInteger(row['teacher_id']) ?? 0) ?? null,
    description: readText(row['description']) ?? null,
    joinToken: readText(row['join_token']) || null,
    joinExpiresAt: convertDate(row, 'token_expires_at', reportRepair),
    joinNeverExpires: convertFlag(row, 'token_never_expires', reportRepair),
    clusterId: cluster && context.clusters.has(cluster) ? cluster : (source?.clusterId ?? null),
    sourceVmid: source?.vmid ?? null,
    sourceTemplateId: readId(row['template_id']) ?? null,
    nodes: readText(row['deployment_node']) ?? '',
    ...convertRange(readInteger(row['vmid_prefix'])),
    settings: JSON.stringify(collectSettings(row)),
    imported: true,
    createdAt: convertDate(row, 'created_at', reportRepair) ?? context.now,
  };
}

/** Converts a legacy class's VMID prefix to the range of 100 VMIDs that start with that prefix. */
function convertRange(prefix: number | undefined): Pick<ClassData, 'vmidFirst' | 'vmidLast'> {
  return prefix === undefined ? {} : { vmidFirst: prefix * 100, vmidLast: prefix * 100 + 99 };
}

function collectSettings(row: LegacyRow): LegacyRow {
  return Object.fromEntries(
    Object.entries(row).filter(([column, value]) => !mappedClassColumns.has(column) && value !== null),
  );
}

/** A class VM row to import, before its ID is assigned. `classId` is still the legacy class ID. */
export interface MachineDraft extends Omit<Prisma.ClassMachineCreateManyInput, 'id'> {
  readonly legacyId?: number;
  readonly vmid: number;
}

/** Converts the `vm_assignments` table, which assigns the VMs of a class to users. */
function convertMachines(
  rows: readonly LegacyRow[],
  classes: readonly ClassDraft[],
  context: ConversionContext,
): MachineDraft[] {
  const classesById = new Map(classes.map((entry) => [entry.legacyId, entry]));
  const studentCounts = new Map<number, number>();
  return rows.flatMap((row) => {
    const owner = classesById.get(readId(row['class_id']));
    const reason = findSkipReason(row, owner);
    if (reason !== undefined) {
      context.notes.skipped.push({ table: 'vm_assignments', id: readInteger(row['id']), reason });
      return [];
    }
    return owner ? [convertMachine(row, owner, studentCounts, context)] : [];
  });
}

/** Returns the reason why a row cannot be imported, or undefined if it can. */
function findSkipReason(row: LegacyRow, owner: ClassDraft | undefined): string | undefined {
  const vmid = readInteger(row['proxmox_vmid']);
  if (vmid === undefined || Math.abs(vmid) > maxInteger) return 'proxmox_vmid is not a valid VMID';
  if (readInteger(row['class_id']) === undefined) return `VM ${vmid} does not belong to a class`;
  if (!owner) return `VM ${vmid} belongs to class ${readInteger(row['class_id'])}, which does not exist`;
  if (readText(row['status']) === 'reserved')
    return `VM ${vmid} is the base disk of class ${owner.name}, not a student or teacher VM`;
  return undefined;
}

function convertMachine(
  row: LegacyRow,
  owner: ClassDraft,
  studentCounts: Map<number, number>,
  context: ConversionContext,
): MachineDraft {
  const legacyId = readId(row['id']);
  const reportRepair = (reason: string) =>
    context.notes.repaired.push({ table: 'vm_assignments', id: legacyId, reason });
  const classId = readId(row['class_id']) ?? 0;
  const isTeacher = readFlag(row['is_teacher_vm']) === true || readFlag(row['is_template_vm']) === true;
  const number = (studentCounts.get(classId) ?? 0) + 1;
  if (!isTeacher) studentCounts.set(classId, number);
  return {
    legacyId,
    classId,
    clusterId: owner.clusterId ?? null,
    role: isTeacher ? 'TEACHER' : 'STUDENT',
    state: 'IMPORTED',
    number: isTeacher ? null : number,
    vmid: readInteger(row['proxmox_vmid']) ?? 0,
    node: readText(row['node']) ?? null,
    name: readText(row['vm_name']) ?? null,
    assignedTo: context.users.get(readInteger(row['assigned_user_id']) ?? 0) ?? null,
    macAddress: readText(row['mac_address']) ?? null,
    legacy: JSON.stringify(row),
    createdAt: convertDate(row, 'created_at', reportRepair) ?? context.now,
    assignedAt: convertDate(row, 'assigned_at', reportRepair),
  };
}

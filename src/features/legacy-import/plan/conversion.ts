import type { Prisma } from '../../../../prisma/generated/sqlite/client.ts';
import { formatEndpoint, listEndpointAliases, type ClusterEndpoints } from '../../../lib/endpoint.ts';
import { getTable, type LegacyTable, type LegacyTables } from '../legacy-database.ts';
import type { ImportNotes } from '../report.ts';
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

/** Everything of an old database that has a place in the store, with the old ids. */
export interface LegacyContent {
  readonly clusters: ClusterIndex;
  readonly templates: readonly TemplateDraft[];
  readonly classes: readonly ClassDraft[];
  readonly machines: readonly MachineDraft[];
}

export interface ConversionOptions {
  /** Clusters that the store has. */
  readonly stored: readonly ClusterDraft[];
  /** Clusters of the clusters file. */
  readonly named: readonly ClusterDraft[];
  readonly now: Date;
  readonly notes: ImportNotes;
}

/** Tables of the predecessor that hold nothing Template Hub keeps, and why. */
const skippedTables: Readonly<Record<string, string>> = {
  users: 'people and their passwords stay where they are; their names are kept beside what they own',
  class_enrollments: 'Template Hub does not enrol students',
  class_co_owners: 'Template Hub knows one teacher a class',
  system_settings: 'settings are made by environment and clusters file',
};

/** Turns the tables of an old database into drafts of rows, without looking at what the store holds of them. */
export function convertLegacy(tables: LegacyTables, options: ConversionOptions): LegacyContent {
  const { notes, now } = options;
  const legacyClusters = convertClusters(getTable(tables, 'clusters').rows, notes);
  const clusters = indexClusters([...options.stored, ...options.named], legacyClusters);
  const context = { clusters, users: readUsers(tables), now, notes };
  const templates = convertTemplates(getTable(tables, 'templates'), context);
  const classes = convertClasses(getTable(tables, 'classes').rows, templates, context);
  const machines = convertMachines(getTable(tables, 'vm_assignments').rows, classes, context);
  reportSkippedTables(tables, notes);
  reportUnknownClusters(templates, notes);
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
    if (rows.length > 0) notes.left.push({ table, reason: `${rows.length} rows: ${reason}` });
  }
}

function reportUnknownClusters(templates: readonly TemplateDraft[], notes: ImportNotes): void {
  const unknown = Map.groupBy(
    templates.filter((template) => template.clusterId === null),
    (template) => template.clusterIp ?? 'no cluster address',
  );
  for (const [host, rows] of unknown) {
    const reason = `${rows.length} rows are of ${host}, which no configured cluster has as host: taken without a cluster`;
    notes.mended.push({ table: 'templates', reason });
  }
}

/** A cluster as the import knows it: no user, no password. */
export interface ClusterDraft extends ClusterEndpoints {
  readonly id: string;
  readonly name: string;
}

/** Clusters by id, and which of them a host names or once named. */
export interface ClusterIndex {
  readonly clusters: readonly ClusterDraft[];
  /** The cluster that a row's address leads to; undefined for an unknown one. */
  findByHost(host: string | null | undefined): ClusterDraft | undefined;
  has(id: string): boolean;
}

/** Rows of the predecessor's `clusters` table. */
function convertClusters(rows: readonly LegacyRow[], notes: ImportNotes): ClusterDraft[] {
  return rows.flatMap((row) => {
    const id = readText(row['cluster_id'])?.trim();
    const host = readText(row['host'])?.trim();
    const rowId = readInteger(row['id']);
    if (!id || !host) {
      notes.left.push({ table: 'clusters', id: rowId, reason: 'has no cluster_id or no host' });
      return [];
    }
    if (readText(row['password'])) {
      const reason = `the password of cluster ${id} is not taken over: put it into the clusters file`;
      notes.left.push({ table: 'clusters', id: rowId, reason });
    }
    return [{ id, name: readText(row['name'])?.trim() || id, host, port: readInteger(row['port']) ?? 8006 }];
  });
}

/**
 * One book of the clusters that are configured here, which may share a host, and those that the old database knew: it tells
 * them apart by their hosts alone. The first with an id or an address stands, and a further host of the same id still leads
 * to it.
 */
function indexClusters(configured: readonly ClusterDraft[], legacy: readonly ClusterDraft[]): ClusterIndex {
  const byId = new Map<string, ClusterDraft>();
  const idByPlace = new Map<string, string>();
  const add = (cluster: ClusterDraft, id = cluster.id) => {
    if (!byId.has(id)) byId.set(id, cluster);
    for (const place of listEndpointAliases(cluster)) if (!idByPlace.has(place)) idByPlace.set(place, id);
  };
  for (const cluster of configured) add(cluster, idByPlace.get(formatEndpoint(cluster)));
  for (const cluster of legacy) add(cluster, idByPlace.get(cluster.host));
  return {
    clusters: [...byId.values()],
    findByHost: (host) => byId.get(idByPlace.get(host ?? '') ?? ''),
    has: (id) => byId.has(id),
  };
}

type TemplateData = Omit<Prisma.TemplateCreateManyInput, 'id'>;

/** A template row of the store, apart from the id that it will get. References are still the old ids. */
export interface TemplateDraft extends TemplateData {
  readonly legacyId?: number;
  readonly clusterIp: string | null;
  readonly node: string | null;
  readonly isReplica: boolean;
  readonly createdAt: Date;
  lastVerifiedAt: Date | null;
  classId: number | null;
  originalTemplateId: number | null;
}

/** What converting rows needs to know beside them. */
export interface ConversionContext {
  readonly clusters: ClusterIndex;
  /** User names by id. */
  readonly users: ReadonlyMap<number, string>;
  /** Creation time of rows that have none. */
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

/** Converts the `templates` table of any of its shapes; rows without a usable VMID are left. */
function convertTemplates(table: LegacyTable, context: ConversionContext): TemplateDraft[] {
  reportMissingColumns(table.columns, context.notes);
  return table.rows.flatMap((row) => {
    const vmid = readInteger(row['proxmox_vmid']);
    if (vmid === undefined || Math.abs(vmid) > maxInteger) {
      const reason = `proxmox_vmid ${JSON.stringify(row['proxmox_vmid'])} is no VMID`;
      context.notes.left.push({ table: 'templates', id: readInteger(row['id']), reason });
      return [];
    }
    return [convertTemplate(row, vmid, context)];
  });
}

function reportMissingColumns(columns: readonly string[], notes: ImportNotes): void {
  const missing = trackingColumns.filter((column) => !columns.includes(column));
  if (missing.length === 0) return;
  const reason = `the table has no ${missing.join(', ')}: false and null were taken`;
  notes.mended.push({ table: 'templates', reason });
}

function convertTemplate(row: LegacyRow, vmid: number, context: ConversionContext): TemplateDraft {
  const clusterIp = readText(row['cluster_ip']) ?? null;
  const cluster = context.clusters.findByHost(clusterIp);
  const legacyId = readId(row['id']);
  const mend = (reason: string) => context.notes.mended.push({ table: 'templates', id: legacyId, reason });
  return {
    legacyId,
    name: readText(row['name']) ?? '',
    vmid,
    clusterIp: cluster?.host ?? clusterIp,
    clusterId: cluster?.id ?? null,
    node: readText(row['node']) ?? null,
    isReplica: convertFlag(row, 'is_replica', mend),
    sourceVmid: readInteger(row['source_vmid']) ?? null,
    sourceNode: readText(row['source_node']) ?? null,
    isClassTemplate: convertFlag(row, 'is_class_template', mend),
    classId: readId(row['class_id']) ?? null,
    originalTemplateId: readId(row['original_template_id']) ?? null,
    createdBy: findUser(row['created_by_id'], context.users, mend),
    createdAt: convertDate(row, 'created_at', mend) ?? context.now,
    lastVerifiedAt: convertDate(row, 'last_verified_at', mend),
    imported: true,
    ...convertSpecs(row),
  };
}

/** What later versions cached of the guest's hardware; a scan overwrites it. */
function convertSpecs(
  row: LegacyRow,
): Pick<TemplateData, 'cores' | 'memoryBytes' | 'diskBytes' | 'storageNames' | 'osType'> {
  const cores = readInteger(row['cpu_cores']);
  const memory = readNumber(row['memory_mb']);
  const disk = readNumber(row['disk_size_gb']);
  return {
    cores: cores === undefined ? null : cores * (readInteger(row['cpu_sockets']) ?? 1),
    memoryBytes: memory === undefined ? null : BigInt(Math.round(memory * mebibyte)),
    diskBytes: disk === undefined ? null : BigInt(Math.round(disk * gibibyte)),
    storageNames: readText(row['disk_storage']) ?? null,
    osType: readText(row['os_type']) ?? null,
  };
}

function findUser(
  value: unknown,
  users: ReadonlyMap<number, string>,
  mend: (reason: string) => void,
): string | null {
  const id = readInteger(value);
  if (id === undefined) return null;
  const name = users.get(id);
  if (name === undefined) mend(`created_by_id ${id} names no user: none was taken`);
  return name ?? null;
}

type ClassData = Omit<Prisma.ClassCreateManyInput, 'id'>;

/** A class of the store, apart from the id that it will get. */
export interface ClassDraft extends ClassData {
  readonly legacyId?: number;
  readonly createdAt: Date;
  sourceTemplateId: number | null;
  joinToken: string | null;
}

/** Columns that have a place of their own; all others that hold something go into `settings`. */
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

/** Converts the `classes` table; the source template is the original that the class's own template was made from. */
function convertClasses(
  rows: readonly LegacyRow[],
  templates: readonly TemplateDraft[],
  context: ConversionContext,
): ClassDraft[] {
  const templatesById = new Map(templates.map((template) => [template.legacyId, template]));
  return rows.map((row) => {
    const own = templatesById.get(readId(row['template_id']));
    const original = own?.originalTemplateId ? templatesById.get(own.originalTemplateId) : undefined;
    return convertClass(row, original ?? own, context);
  });
}

function convertClass(
  row: LegacyRow,
  source: TemplateDraft | undefined,
  context: ConversionContext,
): ClassDraft {
  const legacyId = readId(row['id']);
  const mend = (reason: string) => context.notes.mended.push({ table: 'classes', id: legacyId, reason });
  const cluster = readText(row['deployment_cluster']);
  return {
    legacyId,
    name: readText(row['name']) ?? '',
    teacher: context.users.get(readInteger(row['teacher_id']) ?? 0) ?? null,
    description: readText(row['description']) ?? null,
    joinToken: readText(row['join_token']) || null,
    joinExpiresAt: convertDate(row, 'token_expires_at', mend),
    joinNeverExpires: convertFlag(row, 'token_never_expires', mend),
    clusterId: cluster && context.clusters.has(cluster) ? cluster : (source?.clusterId ?? null),
    sourceVmid: source?.vmid ?? null,
    sourceTemplateId: readId(row['template_id']) ?? null,
    nodes: readText(row['deployment_node']) ?? '',
    ...convertRange(readInteger(row['vmid_prefix'])),
    settings: JSON.stringify(collectSettings(row)),
    imported: true,
    createdAt: convertDate(row, 'created_at', mend) ?? context.now,
  };
}

/** The predecessor gave a class the hundred VMIDs that begin with its prefix. */
function convertRange(prefix: number | undefined): Pick<ClassData, 'vmidFirst' | 'vmidLast'> {
  return prefix === undefined ? {} : { vmidFirst: prefix * 100, vmidLast: prefix * 100 + 99 };
}

function collectSettings(row: LegacyRow): LegacyRow {
  return Object.fromEntries(
    Object.entries(row).filter(([column, value]) => !mappedClassColumns.has(column) && value !== null),
  );
}

/** A machine of a class, apart from the id that it will get; `classId` is still the old id. */
export interface MachineDraft extends Omit<Prisma.ClassMachineCreateManyInput, 'id'> {
  readonly legacyId?: number;
  readonly vmid: number;
}

/** Converts the `vm_assignments` table: who has which machine of which class. */
function convertMachines(
  rows: readonly LegacyRow[],
  classes: readonly ClassDraft[],
  context: ConversionContext,
): MachineDraft[] {
  const classesById = new Map(classes.map((entry) => [entry.legacyId, entry]));
  const students = new Map<number, number>();
  return rows.flatMap((row) => {
    const owner = classesById.get(readId(row['class_id']));
    const reason = findSkipReason(row, owner);
    if (reason !== undefined) {
      context.notes.left.push({ table: 'vm_assignments', id: readInteger(row['id']), reason });
      return [];
    }
    return owner ? [convertMachine(row, owner, { students, context })] : [];
  });
}

/** Why a row cannot be a machine of a class, or undefined. */
function findSkipReason(row: LegacyRow, owner: ClassDraft | undefined): string | undefined {
  const vmid = readInteger(row['proxmox_vmid']);
  if (vmid === undefined || Math.abs(vmid) > maxInteger) return 'proxmox_vmid is no VMID';
  if (readInteger(row['class_id']) === undefined) return `VM ${vmid} belongs to no class`;
  if (!owner) return `VM ${vmid} belongs to class ${readInteger(row['class_id'])}, which does not exist`;
  if (readText(row['status']) === 'reserved')
    return `VM ${vmid} is the base disk of class ${owner.name}, not a machine`;
  return undefined;
}

interface MachineContext {
  /** How many students each class has so far. */
  readonly students: Map<number, number>;
  readonly context: ConversionContext;
}

function convertMachine(
  row: LegacyRow,
  owner: ClassDraft,
  { students, context }: MachineContext,
): MachineDraft {
  const legacyId = readId(row['id']);
  const mend = (reason: string) =>
    context.notes.mended.push({ table: 'vm_assignments', id: legacyId, reason });
  const classId = readId(row['class_id']) ?? 0;
  const isTeacher = readFlag(row['is_teacher_vm']) === true || readFlag(row['is_template_vm']) === true;
  const number = (students.get(classId) ?? 0) + 1;
  if (!isTeacher) students.set(classId, number);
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
    createdAt: convertDate(row, 'created_at', mend) ?? context.now,
    assignedAt: convertDate(row, 'assigned_at', mend),
  };
}

import type { z } from 'zod';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { isTrusted, type TrustRule } from '../../../domain/trust.ts';
import { findGuestConfig } from '../../../guests/index.ts';
import { fingerprintGeneration, fingerprintIdentity } from '../../../inventory/lineage/generation.ts';
import {
  findMarkers,
  markDescription,
  parseMarker,
  registeredToken,
  unknownGeneration,
  type Marker,
} from '../../../inventory/lineage/marker.ts';
import { isPublished } from '../../../inventory/lineage/publication.ts';
import { signMarker } from '../../../inventory/proof/signature.ts';
import { toRowKind } from '../../../inventory/template-rows.ts';
import type { Vault } from '../../../lib/vault.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { listClusterResources } from '../../../proxmox/endpoints/cluster-resources.ts';
import { updateGuestConfig, type GuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import type { GuestAddress } from '../../../proxmox/guests/address.ts';
import { explainUnknownCluster, readTrustRule } from '../../../store/clusters.ts';
import type { Database } from '../../../store/database.ts';
import { findLiveClass, getRetryingClient, type ClassServiceOptions } from '../context.ts';
import { ClassError } from '../errors.ts';
import { parseClassInput, registerClassTemplateSchema, type RegisterClassTemplateInput } from '../input.ts';
import type { ClassRow, TemplateRow } from '../model.ts';
import { findOriginal } from '../source.ts';

type RegistrationRequest = z.output<typeof registerClassTemplateSchema>;
type Registration = RegistrationRequest & { clusterId: string; node: string };

interface RegistrationFacts {
  registration: Registration;
  owner: ClassRow;
  original: TemplateRow;
  existingRow: TemplateRow | null;
  host: string;
  /** The template as read from Proxmox. Undefined in offline mode. */
  confirmed?: ConfirmedTemplate;
}

/** What a registration records. */
export interface ClassTemplateRegistration {
  readonly classId: number;
  readonly className: string;
  readonly clusterId: string;
  readonly vmid: number;
  readonly name: string;
  readonly node: string;
  readonly sourceVmid: number;
  readonly sourceName: string;
}

export interface RegistrationResult {
  readonly registration: ClassTemplateRegistration;
  /** Null in a dry run. */
  readonly template: TemplateRow | null;
}

/**
 * Registers an existing template as a base template of a class. The operation is idempotent. Unless the server is
 * offline, it first scans the cluster, even in a dry run.
 *
 * @throws {ClassError}
 * - `INVALID_INPUT` if a value is invalid, the VMIDs are equal, the template belongs to a family, its marker
 *   must be replaced but `writeMarker` is false, or neither the input nor the class names a cluster
 * - `CLASS_NOT_FOUND`, `CLASS_DELETED`, `CLUSTER_NOT_FOUND`
 * - `GUEST_NOT_FOUND`, `NOT_A_TEMPLATE` or `BELONGS_TO_ANOTHER_CLASS` for `vmid`
 * - `SOURCE_NOT_USABLE` if `vmid` is not verified or was published from a teacher VM
 * - `SOURCE_NOT_FOUND` or `CLASS_TEMPLATE_AS_SOURCE` for `sourceVmid`
 * @throws {ProxmoxError} If a request fails. The class service converts it to `PROXMOX_FAILURE`.
 */
export async function registerClassTemplate(
  context: ClassServiceOptions,
  input: RegisterClassTemplateInput,
): Promise<RegistrationResult> {
  const facts = await validateRegistration(context, parseClassInput(registerClassTemplateSchema, input));
  const { registration, confirmed } = facts;
  const described = describeRegistration(facts);
  if (registration.dryRun) return { registration: described, template: null };
  if (registration.writeMarker && confirmed !== undefined) {
    const client = getRetryingClient(context, registration.clusterId);
    await markTemplate({ client, vault: context.store.vault }, confirmed, {
      ...registration,
      classKey: facts.owner.markerKey ?? undefined,
      generation: findRegisteredBuild(facts).sourceGeneration,
    });
  }
  const now = new Date(context.clock.now());
  const template = await context.store.transaction((database) =>
    recordRegistration(database, described, { ...facts, now }),
  );
  return { registration: described, template };
}

/** Returns whether the template is already recorded as a base of this class and original. */
function isRepeated({ existingRow: row, registration }: RegistrationFacts): boolean {
  return (
    row?.isClassTemplate === true &&
    row.classId === registration.classId &&
    row.sourceVmid === registration.sourceVmid
  );
}

/**
 * A base holds the build that its original had at the first registration. Lookups match bases by that build, so
 * repeating the call after a rebuild must not change it.
 */
function findRegisteredBuild(facts: RegistrationFacts): Pick<TemplateRow, 'sourceGeneration' | 'buildId'> {
  const { existingRow: row, original } = facts;
  return row?.sourceGeneration && row.state !== 'MISSING' && isRepeated(facts)
    ? { sourceGeneration: row.sourceGeneration, buildId: row.buildId }
    : { sourceGeneration: original.generation, buildId: original.buildId };
}

function describeRegistration(facts: RegistrationFacts): ClassTemplateRegistration {
  const { registration, owner, original, existingRow, confirmed } = facts;
  const { classId, clusterId, vmid, node, sourceVmid } = registration;
  const name =
    confirmed?.config.name ?? registration.name ?? existingRow?.name ?? `${owner.name}-basetemplate`;
  return {
    classId,
    className: owner.name,
    clusterId,
    vmid,
    name,
    node,
    sourceVmid,
    sourceName: original.name,
  };
}

async function validateRegistration(
  context: ClassServiceOptions,
  request: RegistrationRequest,
): Promise<RegistrationFacts> {
  const { classId, vmid, sourceVmid } = request;
  const { prisma } = context.store;
  const owner = await findLiveClass(prisma, classId);
  const clusterId = request.clusterId ?? owner.clusterId;
  if (clusterId === null) {
    const message = `Class "${owner.name}" was imported without a cluster. Specify the cluster of the template.`;
    throw new ClassError('INVALID_INPUT', message, { field: ['clusterId'] });
  }
  const cluster = await prisma.cluster.findUnique({ where: { id: clusterId } });
  if (cluster === null) {
    const message = await explainUnknownCluster(prisma, clusterId);
    throw new ClassError('CLUSTER_NOT_FOUND', message, { field: ['clusterId'] });
  }
  if (vmid === sourceVmid) {
    throw new ClassError(
      'INVALID_INPUT',
      'The base template and its source template must have different VMIDs.',
      { field: ['sourceVmid'] },
    );
  }
  const registration = {
    ...request,
    clusterId,
    node: request.node ?? (await findNode(context, clusterId, vmid)),
  };
  // In offline mode, the caller's input is trusted.
  const confirmed =
    context.replicator && (await confirmTemplate(getRetryingClient(context, clusterId), registration));
  await context.replicator?.scan(clusterId);
  const existingRow = await prisma.template.findFirst({ where: { clusterId, vmid }, orderBy: { id: 'asc' } });
  await rejectFamilyMember(prisma, registration);
  if (existingRow && existingRow.state !== 'MISSING' && isPublished(existingRow)) {
    const message = `Template ${vmid} was published from a teacher VM, so it is not a copy of template ${sourceVmid}. Choose another template.`;
    throw new ClassError('SOURCE_NOT_USABLE', message, { field: ['vmid'] });
  }
  const storedClassId = existingRow?.isClassTemplate === true ? existingRow.classId : null;
  // The marker of a registration stays in the notes when its class is deleted.
  const markerKey = confirmed?.marker?.token === registeredToken ? undefined : confirmed?.marker?.classKey;
  const markedClass = markerKey === undefined ? null : await prisma.class.findFirst({ where: { markerKey } });
  const currentClassId = markedClass?.id ?? storedClassId ?? classId;
  if (currentClassId !== classId) {
    const message = `Template ${vmid} is already a base template of class ${currentClassId}.`;
    throw new ClassError('BELONGS_TO_ANOTHER_CLASS', message, { field: ['vmid'] });
  }
  const original = await findOriginal(prisma, { clusterId, vmid: sourceVmid });
  const trust = await readTrustRule(prisma, clusterId);
  const problem = findIntegrityProblem(vmid, { row: existingRow, confirmed, trust });
  if (problem !== undefined) {
    const message = `Cannot register template ${vmid} as a class base template. ${problem}.`;
    const command = existingRow ? `template-hub template show ${vmid}` : 'template-hub scan';
    throw new ClassError('SOURCE_NOT_USABLE', message, { field: ['vmid'] }).suggest(command);
  }
  if (!request.writeMarker) rejectConflictingMarker(confirmed?.marker, request);
  return { registration, owner, original, existingRow, host: cluster.host, confirmed };
}

/**
 * Rejects a template whose marker states another role or source. A scan prefers the marker to the database, and
 * would undo the registration. It ignores the marker of a former teacher or student VM.
 *
 * @throws {ClassError} `INVALID_INPUT`
 */
function rejectConflictingMarker(
  marker: Marker | undefined,
  { vmid, sourceVmid }: RegistrationRequest,
): void {
  if (marker === undefined || marker.kind === 'teacher' || marker.kind === 'student') return;
  if (marker.kind === 'class-base' && marker.source === sourceVmid) return;
  const message = `Cannot register template ${vmid}: its notes state another role or source. To overwrite that, set writeMarker (--write-marker).`;
  throw new ClassError('INVALID_INPUT', message, { field: ['writeMarker'] });
}

/** Looks up the node of a guest in Proxmox or, in offline mode, in the database. */
async function findNode(context: ClassServiceOptions, clusterId: string, vmid: number): Promise<string> {
  const guests = context.replicator
    ? (await listClusterResources(getRetryingClient(context, clusterId), { type: 'vm' })).guests
    : await context.store.prisma.template.findMany({ where: { clusterId, vmid, missingSince: null } });
  const node = guests.find((guest) => guest.vmid === vmid)?.node;
  if (node) return node;
  const message = `Guest ${vmid} was not found in cluster ${clusterId}. Check the VMID, or specify the node.`;
  throw new ClassError('GUEST_NOT_FOUND', message, { field: ['vmid'] });
}

/**
 * Explains why a template is not known to be VERIFIED. Class bases are exempt from the trust rule and from
 * drift detection, so registering such a template would clear its problem.
 */
function findIntegrityProblem(
  vmid: number,
  { row, confirmed, trust }: { row: TemplateRow | null; confirmed?: ConfirmedTemplate; trust?: TrustRule },
): string | undefined {
  const generation =
    confirmed && fingerprintGeneration(confirmed.guest.kind, confirmed.config, row?.generation);
  if (row && row.state !== 'MISSING' && (generation ?? row.generation) === row.generation) {
    if (row.integrity === 'VERIFIED') return undefined;
    const remedy = row.integrity === 'UNTRUSTED' ? 'Move it to a trusted pool' : 'Repair or adopt it';
    return `${row.integrityDetail}. ${remedy} and try again`;
  }
  // Proxmox lists a new template only after a delay.
  return isTrusted(trust, { vmid }) && findMarkers(confirmed?.config.description).length === 0
    ? undefined
    : 'No scan has verified it yet. Scan the cluster and try again';
}

/**
 * Rejects a template that belongs to a family, as an original or as a replica. Registering it as a class base
 * would remove it from the family and change what the family's channels resolve to.
 *
 * @throws {ClassError} `INVALID_INPUT`
 */
async function rejectFamilyMember(database: Database, { clusterId, vmid }: Registration): Promise<void> {
  const existing = {
    clusterId,
    isClassTemplate: false,
    state: { notIn: ['MISSING' as const, 'ORPHANED' as const] },
  };
  const rows = await database.template.findMany({ where: { ...existing, vmid } });
  const originals = rows.flatMap((row) =>
    getTemplateRole(row) === 'replica' ? (row.sourceVmid ?? []) : row.vmid,
  );
  const members = await database.template.count({
    where: { ...existing, vmid: { in: originals }, versionId: { not: null } },
  });
  if (members === 0) return;
  const message = `Cannot register template ${vmid} as a class base template: it belongs to a family. Clone the template, make sure that the clone matches no family, and register the clone instead.`;
  throw new ClassError('INVALID_INPUT', message, { field: ['vmid'] });
}

async function recordRegistration(
  database: Database,
  registration: ClassTemplateRegistration,
  facts: RegistrationFacts & { now: Date },
): Promise<TemplateRow> {
  const { original, existingRow, host, confirmed, now } = facts;
  const { clusterId, vmid, node, classId, sourceVmid, name } = registration;
  const lineage = {
    isReplica: true,
    isClassTemplate: true,
    versionId: null,
    classId,
    sourceVmid,
    sourceClusterId: null,
    sourceNode: original.node,
    ...findRegisteredBuild(facts),
  };
  const location = { node, clusterId, clusterIp: host };
  const data = {
    ...lineage,
    ...location,
    name,
    assignedName: confirmed ? null : undefined,
    ...toObservedColumns(confirmed, existingRow, now),
  };
  const row = existingRow
    ? await database.template.update({ where: { id: existingRow.id }, data })
    : await database.template.create({ data: { ...data, vmid } });
  if (isRepeated(facts)) return row;
  const change = {
    at: now,
    kind: 'REGISTERED',
    templateId: row.id,
    clusterId,
    vmid,
    name,
    node,
  } as const;
  await database.templateChange.create({ data: { ...change, detail: `base of class ${classId}` } });
  return row;
}

function toObservedColumns(confirmed: ConfirmedTemplate | undefined, row: TemplateRow | null, now: Date) {
  if (confirmed === undefined) return {};
  const { guest, config } = confirmed;
  return {
    kind: toRowKind(guest.kind),
    state: 'PRESENT' as const,
    generation: fingerprintGeneration(guest.kind, config, row?.generation),
    lastVerifiedAt: now,
    missingSince: null,
  };
}

/** A template that has just been read from Proxmox. */
export interface ConfirmedTemplate {
  guest: GuestAddress;
  config: GuestConfig;
  marker?: Marker;
}

/**
 * Verifies that the guest exists on the node and is a template.
 *
 * @throws {ClassError} `GUEST_NOT_FOUND` or `NOT_A_TEMPLATE`
 */
async function confirmTemplate(
  client: ProxmoxClient,
  { vmid, node }: { vmid: number; node: string },
): Promise<ConfirmedTemplate> {
  for (const kind of ['qemu', 'lxc'] as const) {
    const guest = { kind, node, vmid };
    const config = await findGuestConfig(client, guest);
    if (config?.template === true) return { guest, config, marker: parseMarker(config.description, vmid) };
    if (config === undefined) continue;
    const message = `Guest ${vmid} on node ${node} is not a template. Convert it to a template in Proxmox first.`;
    throw new ClassError('NOT_A_TEMPLATE', message, { field: ['vmid'] });
  }
  const message = `Guest ${vmid} does not exist on node ${node}. Check the VMID and the node.`;
  throw new ClassError('GUEST_NOT_FOUND', message, { field: ['vmid'] });
}

/**
 * Writes a lineage marker to the base's description, so that a scan can recover the lineage if the database
 * is lost.
 */
async function markTemplate(
  { client, vault }: { client: ProxmoxClient; vault: Vault },
  { guest, config, marker }: ConfirmedTemplate,
  lineage: { classId: number; classKey?: string; sourceVmid: number; generation: string | null },
): Promise<void> {
  const { classId, classKey, sourceVmid: source, generation } = lineage;
  if (marker?.classId === classId && (marker.classKey ?? classKey) === classKey && marker.source === source)
    return;
  const signed = signMarker(vault, client.clusterId, {
    kind: 'class-base',
    vmid: guest.vmid,
    source,
    generation: generation ?? unknownGeneration,
    classId,
    classKey,
    token: registeredToken,
    guest: fingerprintIdentity(config.options),
  });
  const description = markDescription(config.description, signed);
  await updateGuestConfig(client, guest, { set: { description }, digest: config.digest });
}

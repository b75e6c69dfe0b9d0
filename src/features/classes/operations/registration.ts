import type { z } from 'zod';
import { assertUnchanged, type Digested } from '../../../domain/confirmation.ts';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { findGuestConfig } from '../../../guests/index.ts';
import { fingerprintIdentity } from '../../../inventory/lineage/generation.ts';
import {
  markDescription,
  parseMarker,
  registeredToken,
  unknownGeneration,
  type Marker,
} from '../../../inventory/lineage/marker.ts';
import { parseProfile } from '../../../inventory/lineage/profile.ts';
import { saveLostBase } from '../../../inventory/lost-bases.ts';
import { readGeneration } from '../../../inventory/moves/evidence.ts';
import { signMarker } from '../../../inventory/proof/signature.ts';
import { inspectRequestedGuests } from '../../../inventory/scan/new-templates.ts';
import { toVerdictColumns } from '../../../inventory/trust/verdict.ts';
import { digest } from '../../../lib/digest.ts';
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
import {
  findCreatorKey,
  findOwnerId,
  findRegisteredBuild,
  findReplicatedVmid,
  hasStandingOrder,
  isMarkedAs,
  isRepeated,
  keepsRecordedSource,
  rejectBaseCopy,
  rejectConflictingMarker,
  rejectOwnSource,
  rejectPublishedBase,
  rejectUnverified,
  requireMarkerSource,
  requireRecordedBase,
  type SourceBuild,
} from '../plan/registration.ts';
import { findOriginal } from '../source.ts';

type RegistrationRequest = z.output<typeof registerClassTemplateSchema>;
type LocatedRequest = RegistrationRequest & { clusterId: string; node: string };
type Registration = Omit<LocatedRequest, 'sourceVmid'> & { sourceVmid: number | null };

interface RegisteredSource {
  /** Null for an imported base whose source the legacy application did not record. */
  original: Pick<TemplateRow, 'vmid' | 'name' | 'node'> | null;
  /** The build that the base holds. */
  build: SourceBuild;
}

interface RegistrationFacts extends RegisteredSource {
  /** Its `sourceVmid` is that of `original`, even if the request names a replica. */
  registration: Registration;
  owner: ClassRow;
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
  readonly sourceVmid: number | null;
  readonly sourceName: string | null;
}

export interface RegistrationResult extends Partial<Digested> {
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
 *   must be replaced but `writeMarker` is false, or a cluster or source is needed that is neither given nor recorded
 * - `CLASS_NOT_FOUND`, `CLASS_DELETED`, `CLUSTER_NOT_FOUND`
 * - `GUEST_NOT_FOUND`, `NOT_A_TEMPLATE` or `BELONGS_TO_ANOTHER_CLASS` for `vmid`
 * - `SOURCE_NOT_USABLE` if `vmid` is being converted, is not verified, is a copy of a base, or was published from a
 *   teacher VM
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
  const effects = digest([described, facts.existingRow?.generation]);
  assertUnchanged(registration, effects, `Template ${registration.vmid} or its original`);
  if (registration.dryRun) return { registration: described, template: null, digest: effects };
  if (registration.writeMarker && confirmed !== undefined) {
    const client = getRetryingClient(context, registration.clusterId);
    await markTemplate({ client, vault: context.store.vault }, confirmed, {
      classId: registration.classId,
      sourceVmid: requireMarkerSource(registration),
      classKey: facts.owner.markerKey ?? undefined,
      generation: facts.build.sourceGeneration,
    });
  }
  const now = new Date(context.clock.now());
  const template = await context.store.transaction((database) =>
    recordRegistration(database, described, { ...facts, now }),
  );
  return { registration: described, template };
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
    sourceName: original?.name ?? null,
  };
}

async function validateRegistration(
  context: ClassServiceOptions,
  request: RegistrationRequest,
): Promise<RegistrationFacts> {
  const { classId, vmid } = request;
  const { prisma } = context.store;
  const owner = await findLiveClass(prisma, classId);
  const clusterId = request.clusterId ?? owner.clusterId ?? (await findClusterOfBase(prisma, owner, vmid));
  const cluster = await prisma.cluster.findUnique({ where: { id: clusterId } });
  if (cluster === null) {
    const message = await explainUnknownCluster(prisma, clusterId);
    throw new ClassError('CLUSTER_NOT_FOUND', message, { field: ['clusterId'] });
  }
  rejectOwnSource(request);
  const located = { ...request, clusterId, node: request.node ?? (await findNode(context, clusterId, vmid)) };
  const { existingRow, confirmed } = await scanTemplate(context, located);
  // The class may have been deleted during the scan.
  await findLiveClass(prisma, classId);
  await rejectFamilyMember(prisma, located);
  rejectPublishedBase(existingRow, request);
  await rejectOtherOwner(prisma, request, { existingRow, confirmed });
  const { original, build } = await determineSource(prisma, located, existingRow);
  const registration = { ...located, sourceVmid: original?.vmid ?? null };
  rejectOwnSource(registration);
  rejectBaseCopy(existingRow);
  rejectUnverified(existingRow, vmid, await readTrustRule(prisma, clusterId));
  if (request.writeMarker) requireMarkerSource(registration);
  else rejectConflictingMarker(confirmed?.marker, registration);
  return { registration, owner, original, build, existingRow, host: cluster.host, confirmed };
}

/**
 * Returns the cluster of a recorded base, for a class that was imported without one.
 *
 * @throws {ClassError} `INVALID_INPUT` unless the class has a base with that VMID in exactly one cluster
 */
async function findClusterOfBase(database: Database, owner: ClassRow, vmid: number): Promise<string> {
  const bases = await database.template.findMany({
    where: {
      classId: owner.id,
      isClassTemplate: true,
      vmid,
      clusterId: { not: null },
      state: { not: 'MISSING' },
    },
    distinct: 'clusterId',
  });
  const clusterId = bases.length === 1 ? bases[0]?.clusterId : undefined;
  if (clusterId) return clusterId;
  const message = `Class "${owner.name}" was imported without a cluster. Specify the cluster of the template.`;
  throw new ClassError('INVALID_INPUT', message, { field: ['clusterId'] });
}

type ScannedTemplate = Pick<RegistrationFacts, 'existingRow' | 'confirmed'>;

/**
 * Scans the cluster if the guest is a template. The returned row describes this guest, and never an earlier
 * one with its VMID. In offline mode, the caller's input is trusted, and the row is returned as it is stored.
 *
 * The scan records a new base as an original. Automatic runs leave a new original alone for a minute (see the
 * debounce in `replication/plan/run-start.ts`), so nothing slow may come between the scan and the registration.
 *
 * @throws {ClassError} `GUEST_NOT_FOUND`, `NOT_A_TEMPLATE`, or `SOURCE_NOT_USABLE` if the template is being converted
 * or no scan has read it
 */
async function scanTemplate(
  context: ClassServiceOptions,
  registration: LocatedRequest,
): Promise<ScannedTemplate> {
  const { clusterId, vmid } = registration;
  const readRow = () =>
    context.store.prisma.template.findFirst({ where: { clusterId, vmid }, orderBy: { id: 'asc' } });
  if (context.replicator === undefined) return { existingRow: await readRow() };

  const client = getRetryingClient(context, clusterId);
  const { templates, refusal } = await inspectRequestedGuests(client, [vmid]);
  if (refusal) throw new ClassError('SOURCE_NOT_USABLE', refusal, { field: ['vmid'] });
  const [scan] = templates.length > 0 ? await context.replicator.scan(clusterId, templates) : [];
  const confirmed = await confirmTemplate(client, registration);
  const row = await readRow();
  const guest = { address: confirmed.guest, config: confirmed.config };
  const generation = await readGeneration(client, guest, row);
  if (row?.generation === generation && row.state !== 'MISSING') return { existingRow: row, confirmed };

  const reason = scan?.errorMessage ?? 'it is unfinished, or has just changed';
  const message = `Cannot register template ${vmid}, because no scan has read it: ${reason}. Try again.`;
  throw new ClassError('SOURCE_NOT_USABLE', message, { field: ['vmid'] }).suggest('template-hub status');
}

/** Returns the source that the request names, or the recorded one if it names none or `keepsRecordedSource` applies. */
async function determineSource(
  database: Database,
  request: LocatedRequest,
  row: TemplateRow | null,
): Promise<RegisteredSource> {
  const { clusterId, sourceVmid } = request;
  if (sourceVmid === undefined) return recallSource(database, requireRecordedBase(row, request));
  const named = await database.template.findFirst({
    where: { clusterId, vmid: sourceVmid, state: { not: 'MISSING' } },
  });
  if (row?.sourceVmid && keepsRecordedSource(row, request, named)) return recallSource(database, row);
  return findSource(database, { clusterId, sourceVmid }, row);
}

/** Returns the recorded source of a base. That original need not exist any more. */
async function recallSource(database: Database, row: TemplateRow): Promise<RegisteredSource> {
  const { clusterId, sourceVmid: vmid, sourceNode: node, sourceGeneration, buildId } = row;
  const build = { sourceGeneration, buildId };
  if (vmid === null) return { original: null, build };
  const recorded =
    parseProfile(row.sourceProfile) ?? (await database.template.findFirst({ where: { clusterId, vmid } }));
  return { original: { vmid, node, name: recorded?.name ?? `VM ${vmid}` }, build };
}

/**
 * Reads the template that the request names as the source, and the original that it stands for.
 *
 * @throws {ClassError} `SOURCE_NOT_FOUND` or `CLASS_TEMPLATE_AS_SOURCE`
 */
async function findSource(
  database: Database,
  { clusterId, sourceVmid }: { clusterId: string; sourceVmid: number },
  row: TemplateRow | null,
): Promise<RegisteredSource> {
  // A clone of a base may have been edited, so it cannot count as a copy.
  const advice =
    'To get that base on other nodes, register it with replicate: true. For a base with other content, specify the original template.';
  const source = await findOriginal(database, { clusterId, vmid: sourceVmid }, advice);
  const vmid = findReplicatedVmid(source);
  const original = vmid === null ? source : await findOriginal(database, { clusterId, vmid }, advice);
  return { original, build: findRegisteredBuild(row, source, original) };
}

/**
 * Rejects a base of another class.
 *
 * @throws {ClassError} `BELONGS_TO_ANOTHER_CLASS`
 */
async function rejectOtherOwner(
  database: Database,
  { classId, vmid }: RegistrationRequest,
  { existingRow, confirmed }: ScannedTemplate,
): Promise<void> {
  const storedClassId = existingRow?.isClassTemplate === true ? existingRow.classId : null;
  const storedClass =
    storedClassId === null ? null : await database.class.findUnique({ where: { id: storedClassId } });
  const markerKey = findCreatorKey(confirmed?.marker);
  const markedClass =
    markerKey === undefined ? null : await database.class.findFirst({ where: { markerKey } });
  const currentClassId = findOwnerId({ storedClass, markedClass }) ?? classId;
  if (currentClassId === classId) return;
  const message = `Template ${vmid} is already a base template of class ${currentClassId}.`;
  throw new ClassError('BELONGS_TO_ANOTHER_CLASS', message, { field: ['vmid'] });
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
 * Rejects a template that belongs to a family, as an original or as a replica. Registering it as a class base
 * would remove it from the family and change what the family's channels resolve to.
 *
 * @throws {ClassError} `INVALID_INPUT`
 */
async function rejectFamilyMember(database: Database, { clusterId, vmid }: LocatedRequest): Promise<void> {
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
  const replicate = hasStandingOrder(existingRow, facts.owner, facts.registration);
  // An imported class may have no cluster yet, and its deletion must find the copies.
  if (replicate) await database.class.update({ where: { id: classId }, data: { clusterId } });
  await saveLostBase(database, classId, null);
  const lineage = {
    replicate,
    isReplica: original ? true : undefined,
    isClassTemplate: true,
    isBaseCopy: false,
    versionId: null,
    classId,
    sourceVmid,
    sourceClusterId: null,
    sourceNode: original?.node,
    // A registered base has no `copiedAt`, which distinguishes it from a base that a deployment made.
    copiedAt: existingRow?.isClassTemplate ? undefined : null,
    ...facts.build,
  };
  const location = { node, clusterId, clusterIp: host };
  // A base's state says what became of its source, so it stays with that source.
  const hasSameSource = existingRow?.isClassTemplate && existingRow.sourceVmid === sourceVmid;
  const data = {
    ...lineage,
    ...location,
    ...toVerdictColumns(undefined),
    ...(existingRow?.integrity === 'UNTRUSTED' && { integrity: 'VERIFIED' as const, integrityDetail: null }),
    name,
    assignedName: confirmed ? null : undefined,
    state: confirmed && !hasSameSource ? ('PRESENT' as const) : undefined,
  };
  const row = existingRow
    ? await database.template.update({ where: { id: existingRow.id }, data })
    : await database.template.create({ data: { ...data, vmid } });
  if (isRepeated(existingRow, registration)) return row;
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
  if (isMarkedAs(marker, lineage)) return;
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

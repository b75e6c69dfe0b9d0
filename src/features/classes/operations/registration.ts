import type { z } from 'zod';
import { fingerprintGeneration } from '../../../inventory/lineage/generation.ts';
import {
  markDescription,
  parseMarker,
  registeredToken,
  unknownGeneration,
  type Marker,
} from '../../../inventory/lineage/marker.ts';
import { toRowKind } from '../../../inventory/template-rows.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import {
  getGuestConfig,
  updateGuestConfig,
  type GuestConfig,
} from '../../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import type { GuestAddress } from '../../../proxmox/guests/address.ts';
import { explainUnknownCluster } from '../../../store/clusters.ts';
import type { Database } from '../../../store/database.ts';
import { findClass, getRetryingClient, type ClassServiceOptions } from '../context.ts';
import { ClassError } from '../errors.ts';
import { parseClassInput, registerClassTemplateSchema, type RegisterClassTemplateInput } from '../input.ts';
import type { ClassRow, TemplateRow } from '../model.ts';
import { findOriginal } from '../source.ts';

type Registration = z.output<typeof registerClassTemplateSchema>;

interface RegistrationFacts {
  owner: ClassRow;
  original: TemplateRow;
  known: TemplateRow | null;
  host: string;
  /** Undefined on a server that is offline. */
  confirmed?: ConfirmedTemplate;
}

/** Records a template that exists as a base of a class. The same again changes nothing. */
export async function registerClassTemplate(
  context: ClassServiceOptions,
  input: RegisterClassTemplateInput,
): Promise<TemplateRow | null> {
  const registration = parseClassInput(registerClassTemplateSchema, input);
  const findings = await validateRegistration(context, registration);
  const { confirmed, original } = findings;
  if (registration.dryRun) return null;
  if (registration.writeMarker && confirmed !== undefined) {
    const client = getRetryingClient(context, registration.clusterId);
    await markTemplate(client, confirmed, { ...registration, generation: original.generation });
  }
  const now = new Date(context.clock.now());
  return context.store.transaction((database) =>
    recordRegistration(database, registration, { ...findings, now }),
  );
}

/** @throws ClassError */
async function validateRegistration(
  context: ClassServiceOptions,
  registration: Registration,
): Promise<RegistrationFacts> {
  const { classId, clusterId, vmid, sourceVmid } = registration;
  const { prisma } = context.store;
  const owner = await findClass(prisma, classId);
  const cluster = await prisma.cluster.findUnique({ where: { id: clusterId } });
  if (cluster === null) {
    const message = await explainUnknownCluster(prisma, clusterId);
    throw new ClassError('CLUSTER_NOT_FOUND', message, { field: ['clusterId'] });
  }
  if (vmid === sourceVmid) {
    throw new ClassError('INVALID_INPUT', 'A template cannot be its own source.', { field: ['sourceVmid'] });
  }
  const known = await prisma.template.findFirst({ where: { clusterId, vmid }, orderBy: { id: 'asc' } });
  await rejectFamilyMember(prisma, registration);
  const confirmed = await confirmIfOnline(context, registration);
  const bookedFor = known?.isClassTemplate === true ? known.classId : null;
  assertSameClass({ vmid, classId }, confirmed?.marker?.classId ?? bookedFor ?? classId);
  const original = await findOriginal(prisma, { clusterId, vmid: sourceVmid });
  return {
    owner,
    original,
    known,
    host: cluster.host,
    confirmed,
  };
}

/**
 * Rejects the originals of a family and their replicas. A class base leaves its family, which would change what the
 * family's channels resolve to for every caller.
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
  const originals = rows.flatMap((row) => (row.isReplica ? (row.sourceVmid ?? []) : row.vmid));
  const members = await database.template.count({
    where: { ...existing, vmid: { in: originals }, versionId: { not: null } },
  });
  if (members === 0) return;
  const message = `Cannot register template ${vmid} as a class base: it belongs to a family. Register a clone that no family selects.`;
  throw new ClassError('INVALID_INPUT', message, { field: ['vmid'] });
}

/** A server that is offline contacts nobody, so it has to believe. */
async function confirmIfOnline(
  context: ClassServiceOptions,
  registration: Registration,
): Promise<ConfirmedTemplate | undefined> {
  if (context.replicator === undefined) return undefined;
  return confirmTemplate(getRetryingClient(context, registration.clusterId), registration);
}

/** @throws ClassError BELONGS_TO_ANOTHER_CLASS */
function assertSameClass({ vmid, classId }: Pick<Registration, 'vmid' | 'classId'>, owner: number): void {
  if (owner === classId) return;
  const message = `Template ${vmid} is a base of class ${owner} already.`;
  throw new ClassError('BELONGS_TO_ANOTHER_CLASS', message, { field: ['vmid'] });
}

async function recordRegistration(
  database: Database,
  registration: Registration,
  { owner, original, known, host, confirmed, now }: RegistrationFacts & { now: Date },
): Promise<TemplateRow> {
  const { clusterId, vmid, node, classId, sourceVmid, name } = registration;
  const lineage = {
    isReplica: true,
    isClassTemplate: true,
    versionId: null,
    classId,
    sourceVmid,
    sourceNode: original.node,
    sourceGeneration: original.generation,
  };
  const place = { node, clusterId, clusterIp: host };
  const named = confirmed?.config.name ?? name ?? known?.name ?? `${owner.name}-basetemplate`;
  const data = { ...lineage, ...place, name: named, ...toObservedColumns(confirmed, now) };
  const row = known
    ? await database.template.update({ where: { id: known.id }, data })
    : await database.template.create({ data: { ...data, vmid } });
  if (known?.isClassTemplate && known.classId === classId && known.sourceVmid === sourceVmid) return row;
  const change = {
    at: now,
    kind: 'REGISTERED',
    templateId: row.id,
    clusterId,
    vmid,
    name: named,
    node,
  } as const;
  await database.templateChange.create({ data: { ...change, detail: `base of class ${classId}` } });
  return row;
}

/** What only Proxmox can tell. */
function toObservedColumns(confirmed: ConfirmedTemplate | undefined, now: Date) {
  if (confirmed === undefined) return {};
  const { guest, config } = confirmed;
  return {
    kind: toRowKind(guest.kind),
    state: 'PRESENT' as const,
    generation: fingerprintGeneration(guest.kind, config),
    lastVerifiedAt: now,
    missingSince: null,
  };
}

/** A template as Proxmox has it at this moment. */
export interface ConfirmedTemplate {
  guest: GuestAddress;
  config: GuestConfig;
  marker?: Marker;
}

/** Asks Proxmox whether a guest is a template on that node. @throws ClassError GUEST_NOT_FOUND, NOT_A_TEMPLATE */
async function confirmTemplate(
  client: ProxmoxClient,
  { vmid, node }: { vmid: number; node: string },
): Promise<ConfirmedTemplate> {
  for (const kind of ['qemu', 'lxc'] as const) {
    const guest = { kind, node, vmid };
    const config = await readConfig(client, guest);
    if (config?.template === true) return { guest, config, marker: parseMarker(config.description, vmid) };
    if (config === undefined) continue;
    const message = `Guest ${vmid} on node ${node} is no template. Convert it first.`;
    throw new ClassError('NOT_A_TEMPLATE', message, { field: ['vmid'] });
  }
  const message = `There is no guest ${vmid} on node ${node}. Look for the node it is on.`;
  throw new ClassError('GUEST_NOT_FOUND', message, { field: ['vmid'] });
}

/** Writes the lineage of a base into its description, so that a scan with an empty database finds it. */
async function markTemplate(
  client: ProxmoxClient,
  { guest, config, marker }: ConfirmedTemplate,
  lineage: { classId: number; sourceVmid: number; generation: string | null },
): Promise<void> {
  const { classId, sourceVmid: source, generation } = lineage;
  if (marker?.classId === classId && marker.source === source) return;
  const description = markDescription(config.description, {
    kind: 'class-base',
    vmid: guest.vmid,
    source,
    generation: generation ?? unknownGeneration,
    classId,
    token: registeredToken,
  });
  await updateGuestConfig(client, guest, { set: { description }, digest: config.digest });
}

async function readConfig(client: ProxmoxClient, guest: GuestAddress): Promise<GuestConfig | undefined> {
  try {
    return await getGuestConfig(client, guest);
  } catch (error) {
    if (isProxmoxError(error, 'GUEST_NOT_FOUND')) return undefined;
    throw error;
  }
}

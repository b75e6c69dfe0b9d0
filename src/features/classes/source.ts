import { fingerprintGeneration, isCopiedDisk } from '../../inventory/lineage/generation.ts';
import { readSettings } from '../../inventory/settings.ts';
import { fromRowKind } from '../../inventory/template-rows.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getFeature, getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { Disk } from '../../proxmox/guests/disks.ts';
import { parseHostRequirements } from '../../proxmox/guests/host-requirements.ts';
import type { Database } from '../../store/database.ts';
import type { DeployableClass } from './context.ts';
import { ClassError } from './errors.ts';
import type { TemplateRow } from './model.ts';
import type { DriveUse, SourceDrive, SourceFacts } from './plan/facts.ts';

const mebibyte = 1024 ** 2;

export interface OriginalAddress {
  clusterId: string;
  vmid: number;
}

/**
 * Returns the row of an existing template that does not belong to a class.
 *
 * @throws {ClassError} `SOURCE_NOT_FOUND` or `CLASS_TEMPLATE_AS_SOURCE`
 */
export async function findOriginal(
  database: Pick<Database, 'template'>,
  { clusterId, vmid }: OriginalAddress,
): Promise<PlacedRow> {
  const field = ['sourceVmid'];
  const found = await database.template.findFirst({ where: { clusterId, vmid, state: { not: 'MISSING' } } });
  if (found === null || found.node === null) {
    const message = `Template ${vmid} was not found in the last scan of cluster "${clusterId}".`;
    throw new ClassError('SOURCE_NOT_FOUND', message, { field });
  }
  if (!found.isClassTemplate) return { ...found, node: found.node };
  const message = `Template ${vmid} is the base template of a class and cannot be used as a source. Choose the original template instead.`;
  throw new ClassError('CLASS_TEMPLATE_AS_SOURCE', message, { field });
}

/**
 * Returns the row of a template from which new base templates may be cloned.
 *
 * @throws {ClassError} `SOURCE_NOT_USABLE` if the template is not verified, outdated or revoked, and the
 * errors of `findOriginal`.
 */
export async function findUsableOriginal(
  database: Pick<Database, 'template'>,
  address: OriginalAddress,
): Promise<PlacedRow> {
  const row = await findOriginal(database, address);
  const problem = await findSourceProblem(database, row);
  if (problem === undefined) return row;
  const message = `Template ${row.vmid} cannot be the source of a class. ${problem}. Choose another template.`;
  throw new ClassError('SOURCE_NOT_USABLE', message, { field: ['sourceVmid'] });
}

/**
 * Checks that a class's source VMID still refers to the build that was chosen, or a rebuild with the same
 * name.
 * @throws {ClassError} `SOURCE_NOT_FOUND` or `CLASS_TEMPLATE_AS_SOURCE`
 */
export async function assertSameSource(
  database: Pick<Database, 'template'>,
  { clusterId, sourceVmid: vmid, sourceName, sourceBuildId }: DeployableClass,
): Promise<void> {
  if (sourceBuildId === null) return;
  const { name, buildId } = await findOriginal(database, { clusterId, vmid });
  if (buildId === sourceBuildId || name === sourceName) return;
  const message = `The class was created from ${sourceName}, but VMID ${vmid} now belongs to another template, ${name}. Restore the template or create a new class.`;
  throw new ClassError('SOURCE_NOT_FOUND', message, { field: ['sourceVmid'] });
}

async function findSourceProblem(
  database: Pick<Database, 'template'>,
  { id, buildId, integrity, integrityDetail, isReplica, state }: TemplateRow,
): Promise<string | undefined> {
  if (integrity !== 'VERIFIED') return integrityDetail ?? 'The template is not verified';
  if (isReplica && state === 'OUTDATED') return 'The template is an outdated replica';
  const version = { revokedFrom: { not: null }, revokesLater: false };
  const revoked = await database.template.count({ where: { ...(buildId ? { buildId } : { id }), version } });
  return revoked > 0 ? 'The template version was revoked' : undefined;
}

/** Reads an original template's details from Proxmox. Throws the same errors as `findUsableOriginal`. */
export async function readSource(
  database: Pick<Database, 'template'>,
  client: ProxmoxClient,
  address: OriginalAddress,
): Promise<SourceFacts> {
  const facts = await describeTemplate(client, await findUsableOriginal(database, address));
  return { ...facts, replicas: await findReplicas(database, address, facts.generation) };
}

/** Reads a base template to use in place of an original that no longer exists. */
export async function readFallbackSource(client: ProxmoxClient, base: PlacedRow): Promise<SourceFacts> {
  const facts = await describeTemplate(client, base);
  return { ...facts, generation: undefined, gone: true };
}

type PlacedRow = TemplateRow & { node: string };

async function describeTemplate(
  client: ProxmoxClient,
  row: PlacedRow,
): Promise<SourceFacts & { generation: string }> {
  const kind = fromRowKind(row.kind);
  const guest = { kind, node: row.node, vmid: row.vmid };
  const config = await getGuestConfig(client, guest);
  const { has } = await getFeature(client, guest, { feature: 'clone' });
  const copied = config.disks.filter(isCopiedDisk);
  return {
    ...guest,
    name: row.name,
    generation: fingerprintGeneration(kind, config),
    drives: config.disks.flatMap(toDrive),
    guest: { needs: parseHostRequirements(kind, config.options), disks: config.disks },
    baseVolumes: copied.length > 0 && copied.every(({ base }) => base),
    canLink: has,
    bytes: copied.reduce((sum, { size = 0 }) => sum + size, 0),
    memory: (config.memory ?? 0) * mebibyte,
    content: {
      settings: readSettings(config.options),
      disks: config.disks,
      onboot: config.options['onboot'] === '1',
    },
    replicas: [],
    gone: false,
  };
}

function toDrive(disk: Disk): SourceDrive[] {
  const { drive, storage, size, unused } = disk;
  return storage === undefined || unused ? [] : [{ drive, storage, size, use: getDriveUse(disk) }];
}

function getDriveUse({ cdrom, cloudinit }: Disk): DriveUse {
  if (cloudinit) return 'CLOUDINIT';
  return cdrom ? 'CD' : 'DISK';
}

/** Returns the up-to-date replicas of an original template. */
async function findReplicas(
  database: Pick<Database, 'template'>,
  { clusterId, vmid }: OriginalAddress,
  generation: string,
): Promise<SourceFacts['replicas']> {
  const rows = await database.template.findMany({
    where: {
      clusterId,
      sourceVmid: vmid,
      isReplica: true,
      isClassTemplate: false,
      state: 'PRESENT',
      integrity: 'VERIFIED',
      sourceGeneration: generation,
    },
    orderBy: { vmid: 'asc' },
  });
  return rows.flatMap((row) =>
    row.node === null ? [] : [{ vmid: row.vmid, node: row.node, generation, storageNames: row.storageNames }],
  );
}

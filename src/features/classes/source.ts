import { getTemplateRole, whereReplica } from '../../domain/template-role.ts';
import { selectSubstitutes } from '../../guests/index.ts';
import {
  findCloneBlocker,
  findUnusableReason,
  readAvailability,
  readRevocations,
  type Availability,
} from '../../inventory/cloneable.ts';
import {
  isCopiedDisk,
  mayHaveChangedSinceCopy,
  wasCopyReopened,
} from '../../inventory/lineage/generation.ts';
import { parseProfile, readProfile } from '../../inventory/lineage/profile.ts';
import { isPublished } from '../../inventory/lineage/publication.ts';
import { findStandInBlocker } from '../../inventory/lineage/successors.ts';
import { readGeneration } from '../../inventory/moves/evidence.ts';
import { readSettings } from '../../inventory/settings.ts';
import { fromRowKind } from '../../inventory/template-rows.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getGuestConfig, hasCloneFeature } from '../../proxmox/endpoints/guest-config.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import type { Disk } from '../../proxmox/guests/disks.ts';
import { parseHostRequirements } from '../../proxmox/guests/host-requirements.ts';
import type { Database } from '../../store/database.ts';
import type { DeployableClass } from './context.ts';
import { ClassError } from './errors.ts';
import type { ClassRow, TemplateRow } from './model.ts';
import { listStaticAddresses } from './plan/addresses.ts';
import type { DriveUse, SourceDrive, SourceFacts } from './plan/facts.ts';
import { findLogin } from './plan/login.ts';

const mebibyte = 1024 ** 2;

/** A template whose node is known. */
type PlacedRow = TemplateRow & { node: string };

export interface OriginalAddress {
  clusterId: string;
  vmid: number;
}

/**
 * Returns the row of an existing template that does not belong to a class.
 *
 * @param advice - What the error tells the user to do if the template is a class base.
 * @throws {ClassError} `SOURCE_NOT_FOUND` or `CLASS_TEMPLATE_AS_SOURCE`
 */
export async function findOriginal(
  database: Pick<Database, 'template'>,
  { clusterId, vmid }: OriginalAddress,
  advice = 'Choose the original template instead.',
): Promise<PlacedRow> {
  const field = ['sourceVmid'];
  const found = await database.template.findFirst({ where: { clusterId, vmid, state: { not: 'MISSING' } } });
  if (found === null || found.node === null) {
    const message = `Template ${vmid} was not found in the last scan of cluster "${clusterId}".`;
    throw new ClassError('SOURCE_NOT_FOUND', message, { field }).suggest('template-hub scan');
  }
  if (getTemplateRole(found) !== 'class-base') return { ...found, node: found.node };
  const message = `Template ${vmid} is the base template of a class and cannot be used as a source. ${advice}`;
  throw new ClassError('CLASS_TEMPLATE_AS_SOURCE', message, { field });
}

/**
 * Returns the row of a template from which new base templates may be cloned.
 *
 * @throws {ClassError} `SOURCE_NOT_USABLE` if the template is not verified, outdated or revoked, and the
 * errors of `findOriginal`.
 */
export async function findUsableOriginal(
  database: Pick<Database, 'template' | 'revokedBuild'>,
  address: OriginalAddress,
): Promise<PlacedRow> {
  const row = await findOriginal(database, address);
  const isRevoked = await readRevocations(database, [row]);
  const unusableReason = findUnusableReason({ ...row, isRevoked: isRevoked(row) });
  if (unusableReason === undefined) return row;
  const detail = row.integrityDetail ?? `The template is ${unusableReason.toLowerCase()}`;
  const problem = unusableReason === 'REVOKED' ? 'The template version was revoked' : detail;
  const message = `Template ${row.vmid} cannot be the source of a class. ${problem}. Choose another template.`;
  throw new ClassError('SOURCE_NOT_USABLE', message, { field: ['sourceVmid'] });
}

/**
 * Returns whether the template with a class's source VMID is the build that was chosen, or one that can stand in for it.
 * The class's bases show that, because they are orphaned once an unrelated template has taken the VMID. Without a base,
 * the stored profile decides, or else the name.
 */
export function isSameSource(
  { sourceName, sourceBuildId, sourceProfile }: ClassRow,
  row: TemplateRow,
  bases: readonly TemplateRow[],
): boolean {
  const own = bases.filter(
    (base) =>
      base.sourceVmid === row.vmid && base.state !== 'MISSING' && !base.isBaseCopy && !isPublished(base),
  );
  if (own.length > 0) return own.every(({ state }) => state !== 'ORPHANED');
  if (sourceBuildId === null || row.buildId === sourceBuildId) return true;
  const chosen = parseProfile(sourceProfile);
  // `findUsableOriginal` explains why a template cannot be cloned, and a class needs no selection by the policy.
  const candidate = { ...readProfile(row), isTrusted: true, hasMissingDisk: false, isSelected: true };
  return chosen ? !findStandInBlocker(candidate, chosen, false) : row.name === sourceName;
}

/** @throws {ClassError} `SOURCE_NOT_FOUND` unless `isSameSource`, and the errors of `findOriginal` */
export async function assertSameSource(
  database: Pick<Database, 'template'>,
  classRow: DeployableClass,
  bases: readonly TemplateRow[],
): Promise<void> {
  const { clusterId, sourceVmid: vmid, sourceName } = classRow;
  const row = await findOriginal(database, { clusterId, vmid });
  if (isSameSource(classRow, row, bases)) return;
  const other = row.pool ? `${row.name} in pool ${row.pool}` : row.name;
  const message = `The class was created from ${sourceName}, but VMID ${vmid} now belongs to another template, ${other}. Restore the template or create a new class.`;
  throw new ClassError('SOURCE_NOT_FOUND', message, { field: ['sourceVmid'] });
}

/**
 * Reads an original template's details from Proxmox, or from a replica if the original cannot be cloned at present. Throws
 * the same errors as `findUsableOriginal`.
 */
export async function readSource(
  database: Pick<Database, 'template' | 'cluster' | 'revokedBuild'>,
  client: ProxmoxClient,
  { copyFrom, ...address }: OriginalAddress & { copyFrom?: 'any' | 'originals' },
): Promise<SourceFacts> {
  const original = await findUsableOriginal(database, address);
  const availability = await readAvailability(database, address.clusterId);
  const blocker = findCloneBlocker(original, original.node, availability);
  const reopenedAt = original.reopenedAt?.getTime();
  if (copyFrom === 'originals') return { ...(await describeTemplate(client, original)), reopenedAt, blocker };
  const substituted =
    blocker && (await readSubstitute(database, client, { ...original, ...address }, availability));
  if (substituted) return { ...substituted, reopenedAt };
  const facts = await describeTemplate(client, original);
  const replicas = (await findReplicas(database, address, facts.generation)).filter(
    (row) => !findCloneBlocker(row, row.node, availability),
  );
  return { ...facts, reopenedAt, blocker, replicas: replicas.map((row) => toReplica(row, facts.generation)) };
}

/** Returns the templates that can be cloned on their own node, and whose node responds, so that a plan can read them. */
export function selectCloneable(rows: readonly PlacedRow[], availability: Availability): PlacedRow[] {
  return rows.filter(
    (row) =>
      !findCloneBlocker(row, row.node, availability) &&
      availability.nodes.some(({ name, state }) => name === row.node && state === 'ONLINE'),
  );
}

/** Describes the last scanned build of an original through an intact replica, if one can be cloned. */
async function readSubstitute(
  database: Pick<Database, 'template'>,
  client: ProxmoxClient,
  original: PlacedRow & OriginalAddress,
  availability: Availability,
): Promise<SourceFacts | undefined> {
  const { vmid, node, name, generation } = original;
  if (generation === null) return undefined;
  const rows = selectCloneable(await findReplicas(database, original, generation), availability)
    // A template that was temporarily a regular guest may have been modified.
    .filter((row) => !mayHaveChangedSinceCopy(original, row) && !wasCopyReopened(row));
  const candidates = await Promise.all(
    rows.map(async (row) => {
      const { options, disks, description = '' } = await getGuestConfig(client, toAddress(row));
      return { row, details: { settings: readSettings(options), disks, description } };
    }),
  );
  const intact = selectSubstitutes(candidates, ({ details }) => details).map(({ row }) => row);
  const [first] = intact;
  if (first === undefined) return undefined;
  const replicas = intact.map((row) => toReplica(row, generation));
  const facts = await describeTemplate(client, first);
  return { ...facts, vmid, node, name, generation, replicas, substitute: replicas[0] };
}

/** Reads a base template to use in place of an original that no longer exists. */
export async function readFallbackSource(client: ProxmoxClient, base: PlacedRow): Promise<SourceFacts> {
  const facts = await describeTemplate(client, base);
  return { ...facts, generation: undefined, gone: true };
}

function toAddress({ kind, node, vmid }: PlacedRow) {
  return { kind: fromRowKind(kind), node, vmid };
}

function toReplica({ vmid, node, storageNames }: PlacedRow, generation: string) {
  return { vmid, node, generation, storageNames };
}

/**
 * Reads the source of a class whose teacher VM has been published. Such a class no longer clones its original, but
 * the base templates that were copied from the teacher VM. `generation` identifies that publication.
 *
 * @throws {ClassError} `SOURCE_NOT_FOUND` if no base of the publication can be cloned.
 */
export async function readPublishedSource(
  client: ProxmoxClient,
  { vmid, generation, cloneable }: { vmid: number; generation: string; cloneable: readonly PlacedRow[] },
): Promise<SourceFacts> {
  const bases = cloneable.filter(
    (row) => row.sourceGeneration === generation && row.integrity !== 'DISK_MISSING',
  );
  const source = await readBaseSource(client, { vmid, generation, bases });
  if (source) return { ...source, publication: 'EXISTING' };
  const message = `No base template of the latest publication is available. Bring its node and storage back online, or publish the class again.`;
  throw new ClassError('SOURCE_NOT_FOUND', message);
}

/**
 * Describes bases with one image as the source of further bases. Returns undefined if there are none.
 *
 * @param image.vmid - The class's original, which the new bases name as their source.
 */
export async function readBaseSource(
  client: ProxmoxClient,
  { vmid, generation, bases }: { vmid: number; generation: string; bases: readonly PlacedRow[] },
): Promise<SourceFacts | undefined> {
  const verified = bases.filter(({ integrity }) => integrity === 'VERIFIED');
  const first = verified[0] ?? bases[0];
  if (first === undefined) return undefined;
  return {
    ...(await describeTemplate(client, first)),
    vmid,
    generation,
    replicas: verified.map((row) => toReplica(row, generation)),
    substitute: toReplica(first, generation),
  };
}

function describeTemplate(client: ProxmoxClient, row: PlacedRow) {
  return describeGuest(client, toAddress(row), row);
}

/**
 * Reads what a plan needs to know about the guest that it copies.
 *
 * @param row.withPending - Whether Proxmox will apply the guest's pending changes before the copy.
 */
export async function describeGuest(
  client: ProxmoxClient,
  guest: GuestAddress,
  row: (TemplateRow | { name: string; generation: null }) & { withPending?: boolean },
): Promise<SourceFacts & { generation: string }> {
  const { kind } = guest;
  const config = await getGuestConfig(client, guest, { withPending: row.withPending });
  const canLink = await hasCloneFeature(client, guest);
  const copied = config.disks.filter(isCopiedDisk);
  return {
    ...guest,
    name: row.name,
    generation: await readGeneration(
      client,
      { address: guest, config },
      row.generation === null ? null : row,
    ),
    drives: config.disks.flatMap(toDrive),
    login: config.disks.some(({ cloudinit }) => cloudinit) ? findLogin(config.options) : undefined,
    staticAddresses: listStaticAddresses(config.options),
    guest: { needs: parseHostRequirements(kind, config.options), disks: config.disks },
    baseVolumes: copied.length > 0 && copied.every(({ base }) => base),
    canLink,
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
): Promise<PlacedRow[]> {
  const rows = await database.template.findMany({
    where: {
      clusterId,
      sourceVmid: vmid,
      ...whereReplica,
      state: 'PRESENT',
      integrity: 'VERIFIED',
      sourceGeneration: generation,
    },
    orderBy: { vmid: 'asc' },
  });
  return rows.flatMap((row) => (row.node === null ? [] : [{ ...row, node: row.node }]));
}

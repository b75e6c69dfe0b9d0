/** Finds incomplete clones that no step tracks, so that a run can resume or remove them. */
import { listPlainDisks } from '../../inventory/lineage/conversion.ts';
import { isIncompleteName, toRegularName } from '../../inventory/lineage/incomplete-name.ts';
import type { Marker } from '../../inventory/lineage/marker.ts';
import { listOnlineNodes, type ClusterObservation } from '../../inventory/observation.ts';
import { finalPhases } from '../../jobs/index.ts';
import type { Random } from '../../lib/clock.ts';
import { createToken } from '../../lib/token.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { hasOwnBase } from '../../proxmox/guests/disks.ts';
import type { Store } from '../../store/store.ts';
import { inspectProvenVmid, type GuestInspection, type PresentGuest } from '../inspection.ts';
import { hasStaleLock } from '../locks.ts';
import { publishName, type Naming } from '../phases/convert.ts';
import { toRemoveStepSpec, type RemoveStepSpec } from '../step-spec.ts';
import { readTaskHistory } from '../tasks.ts';

/** The result of a cluster scan, with the client and the store that are needed to inspect its guests. */
export interface LeftoverScan {
  client: ProxmoxClient;
  store: Store;
  observation: ClusterObservation;
  signal?: AbortSignal;
}

/** A guest that has a lineage marker and is not a finished template. */
export interface MarkedClone extends PresentGuest {
  marker: Marker;
}

/** A guest that a transfer created in the source or target cluster. */
interface TransferClone extends MarkedClone {
  marker: Marker & { transfer: NonNullable<Marker['transfer']> };
}

export interface LeftoverTransfer extends TransferClone {
  /** Whether the clone has a lock that no running task will release. */
  isStuck: boolean;
}

/** The kinds of unfinished guests that replication runs resume or remove. */
const reopenedKinds: ReadonlySet<Marker['kind']> = new Set(['replica', 'recovery']);

/**
 * Finds incomplete replicas. They appear if the database was lost, or if Proxmox executed a request after it
 * had timed out. Inspects only guests that are unnamed, are named as incomplete or have one of the `names`.
 */
export async function findLeftoverReplicas(
  scan: LeftoverScan,
  names: ReadonlySet<string>,
): Promise<MarkedClone[]> {
  const clones = await findAbandonedClones(
    scan,
    (name) => name === undefined || names.has(name),
    ignoreProxmoxError,
  );
  const replicas = clones.filter(({ marker }) => reopenedKinds.has(marker.kind));
  const finished = await Promise.all(replicas.map((guest) => ignoreProxmoxError(wasFinished(scan, guest))));
  return replicas.filter((_guest, index) => finished[index] === false);
}

/**
 * Finds guests with one of the `names` that unfinished transfers left behind: clones that were not migrated, and
 * copies that were not converted to templates.
 *
 * @throws {ProxmoxError} If such a guest cannot be read. No step tracks it, so each new transfer would leave another.
 */
export async function findLeftoverTransfers(
  scan: LeftoverScan,
  names: ReadonlySet<string>,
): Promise<LeftoverTransfer[]> {
  const clones = await findAbandonedClones(
    scan,
    (name) => name !== undefined && names.has(name),
    (inspection) => inspection,
  );
  return Promise.all(
    clones
      .filter(isTransferClone)
      .map(async (guest) => ({ ...guest, isStuck: await hasStaleLock(scan, guest) })),
  );
}

/**
 * Gives finished copies their regular names if they are still named as incomplete. This happens if the step failed, or
 * the database was lost, between the conversion to a template and the renaming.
 */
export async function renameFinishedCopies(scan: LeftoverScan & Naming): Promise<void> {
  for (const { kind, node, vmid, name, template } of scan.observation.guests) {
    if (!template || !isIncompleteName(name)) continue;
    await ignoreProxmoxError(renameFinishedCopy(scan, { kind, node, vmid }));
  }
}

/**
 * Gives a finished copy its regular name if it is still named as incomplete, unless its step is going to do that.
 *
 * @returns Why the copy still has its temporary name. Undefined if it does not, or if the guest is no proven copy.
 * @throws {ProxmoxError} If the guest cannot be read or is locked, for example.
 */
export async function renameFinishedCopy(
  context: Omit<LeftoverScan, 'observation'> & Naming,
  address: GuestAddress,
): Promise<'step-unfinished' | 'refused' | undefined> {
  const guest = await inspectProvenVmid(context, address);
  if (guest.state !== 'present' || !guest.marker || guest.marker.kind === 'recovery') return undefined;
  const { template, name = '' } = guest.config;
  if (!template || !isIncompleteName(name)) return undefined;
  const step = await context.store.prisma.replicationStep.findUnique({
    where: { token: guest.marker.token },
  });
  if (step && !finalPhases.some((phase) => phase === step.phase)) return 'step-unfinished';
  const regular = step?.name ?? toRegularName(name, address.vmid);
  if (name === regular) return undefined;
  const { config } = await publishName(context, guest, regular);
  return config.name === name ? 'refused' : undefined;
}

/** Builds the step that removes a leftover clone. */
export function toCloneRemoval({ address, config, marker }: MarkedClone, random: Random): RemoveStepSpec {
  const { vmid, node, kind: guestKind } = address;
  const guest = { vmid, node, guestKind, name: config.name ?? `VM ${vmid}`, sourceVmid: marker.source };
  return toRemoveStepSpec(guest, createToken(random), { halfMade: true });
}

/**
 * Finds stopped clones with a proven marker that no step tracks.
 *
 * @param handleError - Wraps the inspection of each guest that is named as incomplete, and either ignores or rethrows its
 *   error. Any other guest that cannot be read is always skipped.
 */
async function findAbandonedClones(
  scan: LeftoverScan,
  isCandidate: (name: string | undefined) => boolean,
  handleError: (inspection: Promise<GuestInspection>) => Promise<GuestInspection | undefined>,
): Promise<MarkedClone[]> {
  const online = new Set(listOnlineNodes(scan.observation));
  const inspections = await Promise.all(
    scan.observation.guests
      .filter(
        ({ template, running, name, node }) =>
          !template && !running && online.has(node) && (isIncompleteName(name) || isCandidate(name)),
      )
      .map(({ kind, node, vmid, name }) => {
        const inspection = inspectProvenVmid(scan, { kind, node, vmid });
        return isIncompleteName(name) ? handleError(inspection) : ignoreProxmoxError(inspection);
      }),
  );
  const clones = inspections.filter(isMarkedClone);
  const steps = await scan.store.prisma.replicationStep.findMany({
    where: { token: { in: clones.map(({ marker }) => marker.token) } },
    select: { token: true, phase: true, vmid: true },
  });
  return clones.filter(({ marker }) => {
    const step = steps.find(({ token }) => token === marker.token);
    if (step === undefined) return true;
    // A guest is abandoned once its step has ended. The exception is a replica step that still has its `vmid` set: a
    // later run reopens that step, which then deals with the guest.
    return (
      finalPhases.some((phase) => phase === step.phase) &&
      (!reopenedKinds.has(marker.kind) || step.vmid === null)
    );
  });
}

function isMarkedClone(guest: GuestInspection | undefined): guest is MarkedClone {
  if (guest?.state !== 'present' || guest.marker === undefined) return false;
  const { template, name, disks } = guest.config;
  return (
    !template ||
    guest.marker.kind === 'recovery' ||
    (isIncompleteName(name) && listPlainDisks(disks).length > 0)
  );
}

export function isTransferClone(guest: GuestInspection): guest is TransferClone {
  return isMarkedClone(guest) && guest.marker.transfer !== undefined;
}

/**
 * Returns whether a guest is a finished replica that a user turned into a regular guest, rather than an incomplete
 * copy. The evidence is a snapshot, protection that was not inherited, a start or conversion task, or base volumes
 * (`template` in qemu-server sets a VM's template flag before it creates them, so a VM that has them was once a
 * template). A container's base volumes may come from an interrupted conversion, but the container is kept as a
 * precaution.
 *
 * @throws {ProxmoxError} If the node is unreachable.
 */
async function wasFinished(
  { client, observation, signal }: LeftoverScan,
  { address, config, marker }: MarkedClone,
): Promise<boolean> {
  // A marked clone with the template flag is unfinished all the same (see `isMarkedClone`).
  if (config.template) return false;
  if (config.parent !== undefined || hasOwnBase(config.disks, address.vmid)) return true;
  if (config.protection && !inheritsProtection(marker.source, observation)) return true;
  const { starts, conversions } = await readTaskHistory(client, address, { signal });
  return starts.length > 0 || conversions.length > 0;
}

/**
 * Returns whether a clone could have inherited protection from its source or from another replica of that
 * source.
 */
function inheritsProtection(source: number, { templates }: ClusterObservation): boolean {
  return templates.some(
    ({ vmid, details }) =>
      details?.protection === true && (vmid === source || details.marker?.source === source),
  );
}

import { hash } from 'node:crypto';
import { readLeftoverVolumes } from '../../../../src/guests/index.ts';
import type { ControlStepInput } from '../../../../src/simulator/control/schema.ts';
import { renderConfig } from '../../../../src/simulator/engine/guests.ts';
import type { SimulatorState } from '../../../../src/simulator/state.ts';
import type { Store } from '../../../../src/store/store.ts';
import { splitGuard, type Guard } from '../../../support/remedies.ts';

/** Captures the command and node of a cleanup instruction in an error message. */
export const cleanupCommandPattern = /run "([^"]+)" (?:as root )?on (?:node )?([\w-]+)/gi;

interface ClusterAccess {
  cluster: string;
  state(): SimulatorState;
  control(step: ControlStepInput): Promise<unknown>;
}

export interface Administration extends ClusterAccess {
  store: Store;
}

/**
 * Runs the cleanup commands that the status and finished steps recommend: `qm unlock`, `qm destroy` and `pvesm free`. A
 * command has no effect if its guest or volume no longer exists.
 */
export async function followAdvice(administration: Administration): Promise<void> {
  const { store } = administration;
  for (const { volume, node } of await readLeftoverVolumes(store.prisma, [administration.cluster]))
    await freeVolume(administration, volume, node);
  const steps = await store.prisma.replicationStep.findMany();
  for (const { kind, vmid, phase, errorMessage } of steps) {
    if (phase !== 'DONE' && phase !== 'FAILED' && phase !== 'CANCELLED') continue;
    // A failed build keeps its VMID until its test clone is gone, too.
    const mayHaveClone = kind === 'BUILD' && phase === 'FAILED' && vmid !== null;
    for (const [, command = '', node = ''] of (errorMessage ?? '').matchAll(cleanupCommandPattern)) {
      // A command for another VMID comes from an earlier step, and that VMID may have been reused since.
      if (command.startsWith('pvesh') || isAbout(command, vmid) || mayHaveClone)
        await runCommand(administration, command, node);
    }
  }
}

function isAbout(command: string, vmid: number | null): boolean {
  return vmid !== null && command.split(' && ').some((part) => part.endsWith(` ${vmid}`));
}

/**
 * Simulates the checks for a digest, a lock and a free VMID, `qm unlock`, `qm destroy`, their `pct` equivalents and `pvesm free`. Commands may be joined by
 * `&&`.
 */
export async function runCommand(
  administration: ClusterAccess,
  command: string,
  node: string,
): Promise<void> {
  const { guard, rest } = splitGuard(command);
  if (guard && !passesGuard(administration, guard)) return;
  for (const part of rest.split(' && ')) {
    const [tool, verb, target = ''] = part.split(' ');
    if (tool === 'pvesm' && verb === 'free') await freeVolume(administration, target, node);
    else if (part.startsWith('pvesh get /cluster/nextid --vmid ')) {
      if (findGuest(administration, Number(part.split(' ')[4]))) return;
    } else if (verb === 'config') {
      const lock = findGuest(administration, Number(target))?.lock;
      // `qm config` fails on the stub of a deleted VM.
      if (tool === 'qm' && lock === 'destroyed') return;
      if (!part.endsWith(` | grep -qx 'lock: ${lock}'`)) return;
    } else if (tool === 'grep') {
      const [, lock, vmid] = /^grep -qx 'lock: (\w+)' \/etc\/pve\/qemu-server\/(\d+)\.conf$/.exec(part) ?? [];
      if (lock === undefined || findGuest(administration, Number(vmid))?.lock !== lock) return;
    } else if (verb === 'unlock') await changeGuest(administration, Number(target), { unlock: true });
    else if (verb === 'destroy') {
      if (part.includes('--destroy-unreferenced-disks 1'))
        await destroyWithVolumes(administration, Number(target), node);
      else await changeGuest(administration, Number(target), { unlock: false });
    } else throw new Error(`Unsupported cleanup command: ${part}`);
  }
}

/** Does what `sha1sum -c` does. The state omits snapshots and pending changes, so a guest that has any is rejected. */
export function passesGuard(access: ClusterAccess, { digest, kind, node, vmid }: Guard): boolean {
  const guest = findGuest(access, vmid);
  if (guest?.type !== kind || guest.node !== node) return false;
  return hash('sha1', renderConfig(new Map(Object.entries(guest.config)))) === digest;
}

function findGuest({ cluster, state }: ClusterAccess, vmid: number) {
  return state()
    .clusters.find(({ id }) => id === cluster)
    ?.guests.find((item) => item.vmid === vmid);
}

async function changeGuest(
  access: ClusterAccess,
  vmid: number,
  { unlock }: { unlock: boolean },
): Promise<void> {
  const { cluster, control } = access;
  if (findGuest(access, vmid) === undefined) return;
  if (unlock) await control({ do: 'set-guest', cluster, vmid, config: { lock: null } });
  else await control({ do: 'remove-guest', cluster, vmid });
}

async function destroyWithVolumes(access: ClusterAccess, vmid: number, node: string): Promise<void> {
  if (findGuest(access, vmid) === undefined) return;
  await changeGuest(access, vmid, { unlock: false });
  const volumes = access.state().clusters.find(({ id }) => id === access.cluster)?.volumes ?? [];
  for (const volume of volumes) if (volume.vmid === vmid) await freeVolume(access, volume.volid, node);
}

async function freeVolume(
  { cluster, control, state }: ClusterAccess,
  volid: string,
  node: string,
): Promise<void> {
  const volumes = state().clusters.find(({ id }) => id === cluster)?.volumes ?? [];
  const found = volumes.find(
    (item) => item.volid === volid && (item.node === undefined || item.node === node),
  );
  if (found === undefined) return;
  const [storage = '', name = ''] = volid.split(/:(.*)/s);
  await control({ do: 'remove-volume', cluster, storage, name, node: found.node });
}

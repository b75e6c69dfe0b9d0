/** Chooses how a run tells whether a copy has its original's content. */
import { describeError } from '../../../src/lib/hub-error.ts';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { getGuestConfig, updateGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import type { Labels } from '../support/lab.ts';
import { createSimulatedLabels } from '../support/simulated-labels.ts';
import type { TestCluster } from './cluster.ts';
import { createNodeShell, DiskLabels } from './disk-labels.ts';
import { defaultShell, type Settings } from './settings.ts';
import { connectToSimulator } from './simulator-control.ts';

export interface LabelMethod extends Labels {
  /** Says in the result how guests were compared. */
  readonly description: string;
}

/** In MiB. It is above the memory with which the test creates its guests. */
const firstLabelMemory = 513;

/** Only the default shell may be unavailable: a command that someone has configured must work. */
export async function chooseLabelMethod(cluster: TestCluster, settings: Settings): Promise<LabelMethod> {
  const { client, nodes, addresses } = cluster;
  const inSettings = createSettingLabels(client);
  const withoutDisks = (reason: string) => ({
    ...inSettings,
    description: `No disk was read. All guests were compared only by their settings, because ${reason}`,
  });
  const withDisks = (onDisks: Labels, disks: string): LabelMethod => {
    const choose = ({ kind }: GuestAddress) => (kind === 'qemu' ? onDisks : inSettings);
    return {
      writeLabel: (guest, label) => choose(guest).writeLabel(guest, label),
      readLabel: (guest) => choose(guest).readLabel(guest),
      description: `VMs were compared by a label on ${disks}, and containers only by their settings.`,
    };
  };
  if (settings.shell === 'none') return withoutDisks('PROXMOX_TEST_SHELL is "none".');
  if (settings.shell === 'simulator')
    return withDisks(createSimulatedLabels(connectToSimulator(settings)), 'their simulated disks');
  const disks = new DiskLabels(createNodeShell(settings.shell ?? defaultShell, addresses));
  try {
    for (const node of nodes) await disks.probe(node);
  } catch (error) {
    if (settings.shell !== undefined) throw error;
    return withoutDisks(`SSH does not work: ${describeError(error)}`);
  }
  return withDisks(createDiskLabels(client, disks), 'their disks');
}

function createDiskLabels(client: ProxmoxClient, disks: DiskLabels): Labels {
  const findDisk = async (guest: GuestAddress) => {
    const { volume } =
      (await getGuestConfig(client, guest)).disks.find(({ drive }) => drive === 'scsi0') ?? {};
    if (volume === undefined) throw new Error(`Guest ${guest.vmid} has no disk`);
    return { node: guest.node, volume };
  };
  return {
    writeLabel: async (guest, label) => disks.write(await findDisk(guest), label),
    readLabel: async (guest) => disks.read(await findDisk(guest)),
  };
}

/**
 * Gives each label a memory size of its own, which is a setting that VMs and containers both have. The role of the
 * server under test lacks `VM.Config.Memory`, so a replica gets that size only by being cloned.
 */
export function createSettingLabels(client: ProxmoxClient): Labels {
  const labels: string[] = [];
  return {
    writeLabel: (guest, label) => {
      const memory = firstLabelMemory + labels.push(label) - 1;
      return updateGuestConfig(client, guest, { set: { memory } });
    },
    readLabel: async (guest) => {
      const { memory = 0, lock } = await getGuestConfig(client, guest);
      // Just before Proxmox deletes a configuration, it replaces all settings with this lock.
      if (lock === 'destroyed') throw new Error(`Guest ${guest.vmid} is being deleted`);
      return labels[memory - firstLabelMemory] ?? '';
    },
  };
}

/** Disks, backups and dead nodes, through the simulator's control interface. */
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import type { Simulator } from '../../../src/simulator/simulator.ts';
import { findGuest, listDisks, listGuests } from '../../campaigns/fault/sweep/world.ts';
import { listImageCopies } from './advice.ts';
import { clusterId, type Backup, type Simulation } from './lab.ts';

const localStorage = 'tank';

/** @param storage - The storage to which backups are restored. A node's local storage has the same type. */
export function createSimulation(simulator: Simulator, storage: string): Simulation {
  const setLocalStorage = async (nodes: string[]) => {
    const model = simulator.snapshot().clusters[0]?.storages?.find(({ id }) => id === storage);
    if (!model) throw new Error(`The cluster has no storage ${storage}`);
    await simulator.control({ do: 'set-storage', storage: { ...model, id: localStorage, nodes } });
  };
  return {
    simulator,
    listTemplateDisks: () => {
      const state = simulator.state();
      return listGuests(state)
        .filter((guest) => guest.clusterId === clusterId && guest.template)
        .flatMap((guest) => {
          const [label] = listDisks(state, guest).flatMap(({ volume }) => volume?.image ?? []);
          return label === undefined ? [] : { vmid: guest.vmid, label };
        });
    },
    listImageCopies: () => listImageCopies(simulator.state()),
    loseDisks: async ({ vmid, node }) => {
      for (const { volid } of simulator.state().clusters[0]?.volumes ?? []) {
        const [id = '', name = ''] = volid.split(':');
        if (name.startsWith(`base-${vmid}-`))
          await simulator.control({ do: 'remove-volume', storage: id, name, node });
      }
    },
    backUp: (template) => backUp(simulator, template, storage),
    addLocalStorage: async (node) => {
      await setLocalStorage([node]);
      return localStorage;
    },
    loseNode: async (node) => {
      await simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node } });
      for (const { volid } of simulator.state().clusters[0]?.volumes ?? []) {
        const [id, name = ''] = volid.split(':');
        if (id === localStorage) await simulator.control({ do: 'remove-volume', storage: id, name, node });
      }
    },
    repairNode: async () => {
      await setLocalStorage([]);
      await simulator.control({ do: 'fault-off', kind: 'node-off' });
    },
    setAsideConfiguration: async (vmid) => {
      await simulator.control({ do: 'remove-guest', vmid });
    },
    moveConfiguration: async ({ vmid }, node) => {
      await simulator.control({ do: 'set-guest', vmid, node });
    },
  };
}

function backUp(simulator: Simulator, { kind, vmid }: GuestAddress, storage: string): Backup {
  const state = simulator.state();
  const saved = findGuest(state, { clusterId, vmid });
  if (!saved) throw new Error(`Guest ${vmid} does not exist`);
  const disks = listDisks(state, saved).flatMap(({ key, volume }) =>
    volume ? { key, storage, size: volume.size, data: 1, image: volume.image } : [],
  );
  const config = Object.fromEntries(
    Object.entries(saved.config).filter(([option]) => !disks.some(({ key }) => key === option)),
  );
  return {
    restore: async (place) => {
      await simulator.control({
        do: 'add-guest',
        guest: { ...place, type: kind, template: true, config, disks },
        restored: true,
      });
    },
  };
}

import { createProxmoxClient, type ProxmoxClient } from '../../../src/proxmox/client.ts';
import type { Transport } from '../../../src/proxmox/http/transport.ts';
import { createSimulator, type Simulator } from '../../../src/simulator/simulator.ts';
import type { WorldInput } from '../../../src/simulator/world/schema.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { drive, ManualClock } from '../../support/manual-clock.ts';

const secret = '00000000-0000-4000-8000-000000000001';

/** Three nodes with local and shared storage, two templates and a VM. `nobody@pve` has no privileges. */
const world: WorldInput = {
  clusters: [
    {
      id: 'lab',
      name: 'lab',
      nodes: [{ name: 'pve1' }, { name: 'pve2' }, { name: 'pve3' }],
      storages: [
        { id: 'local', type: 'dir', content: ['images', 'iso'] },
        { id: 'san', type: 'nfs', content: ['images'] },
      ],
      users: [{ id: 'hub@pve' }, { id: 'nobody@pve' }],
      tokens: [
        { user: 'hub@pve', id: 'hub', secret, privsep: false },
        { user: 'nobody@pve', id: 'hub', secret, privsep: false },
      ],
      acl: [{ path: '/', id: 'hub@pve', role: 'Administrator' }],
      guests: [
        {
          vmid: 100,
          node: 'pve1',
          name: 'debian',
          template: true,
          disks: [{ key: 'scsi0', storage: 'local', size: '10G' }],
        },
        {
          vmid: 101,
          node: 'pve2',
          name: 'ubuntu',
          template: true,
          disks: [{ key: 'scsi0', storage: 'san', size: '4G' }],
        },
        { vmid: 200, node: 'pve3', name: 'machine', disks: [{ key: 'scsi0', storage: 'local', size: '1G' }] },
      ],
    },
  ],
};

/** A simulated cluster with a manual clock. */
export interface SimulatedCluster {
  clock: ManualClock;
  simulator: Simulator;
  /** Moves the clock until the promise settles. */
  run<Result>(promise: Promise<Result>): Promise<Result>;
  connect(options?: { user?: string; wrapTransport?: (transport: Transport) => Transport }): ProxmoxClient;
}

export function simulateCluster(): SimulatedCluster {
  const clock = new ManualClock();
  const random = () => 0.5;
  const simulator = createSimulator({ world, clock, random });
  return {
    clock,
    simulator,
    run: (promise) => drive(clock, promise),
    connect: ({ user = 'hub@pve', wrapTransport = passThrough } = {}) => {
      const token = `${user}!hub=${secret}`;
      const connection = { clusterId: 'lab', host: 'lab.test', token, tls: { mode: 'insecure' } as const };
      const transport = wrapTransport(createSimulatorTransport(simulator, { cluster: 'lab' }));
      return createProxmoxClient({ connection, clock, random, transport });
    },
  };
}

function passThrough(transport: Transport): Transport {
  return transport;
}

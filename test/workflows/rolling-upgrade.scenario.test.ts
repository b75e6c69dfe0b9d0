import { deepEqual, equal, ok } from 'node:assert/strict';
import { stockVersion } from '../support/stock-storages.ts';
import type { SimulatedLabSettings } from './support/simulated-lab.ts';
import { testWorkflows } from './support/test-workflows.ts';
import { nameVariant, type Workflow } from './support/workflow.ts';

const name = 'upgraded';
const pauseMs = 5 * 60_000;

function upgradeInOrder(nodes: readonly string[]): Workflow & SimulatedLabSettings {
  return {
    ...nameVariant({ title: 'upgrade from Proxmox VE 9.2 node by node' }, `starting with ${nodes[0]}`),
    version: '9.2.11',
    hasContainer: true,
    namePattern: '<name>-replica',
    needsSimulatorFor: 'an upgrade',
    async run(admin) {
      const simulator = admin.lab.simulation?.simulator;
      ok(simulator);
      const readCluster = () => simulator.state().clusters[0];
      const original = await admin.make({ name });
      await admin.expectServed();
      const counts = readCluster()?.counts;

      for (const [index, node] of nodes.entries()) {
        await simulator.control({ do: 'upgrade', version: stockVersion, nodes: [node] });
        await admin.wait(pauseMs);
        // On an upgraded node, an edit gives the original or its replica an identity.
        await admin.edit(original, { nameserver: `192.0.2.${index + 1}` });
        await admin.wait(pauseMs);
        await admin.expectServed();
        deepEqual(await admin.listWarnings(), []);
        deepEqual(
          readCluster()?.counts,
          counts,
          `A guest was copied or deleted after the upgrade of ${node}`,
        );
      }
      const identified = readCluster()?.guests.filter(({ config }) => config['meta']?.includes('uid='));
      equal(identified?.length, nodes.length, 'The original and each replica must have gained an identity');

      await admin.delete(original);
      await admin.make({ name, vmid: original.vmid });
      await admin.expectServed();
    },
  };
}

// The original is on pve1.
testWorkflows([upgradeInOrder(['pve1', 'pve2', 'pve3']), upgradeInOrder(['pve3', 'pve2', 'pve1'])]);

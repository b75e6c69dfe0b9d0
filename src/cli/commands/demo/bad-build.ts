/**
 * The template whose rebuild the user of the interactive demo can undo. The server replicates a good build and then a
 * bad one, so the previous image is made in the same way as on a real cluster.
 */
import type { TemplateHub } from '../../../app/main.ts';
import type { StartedSimulator } from '../../../simulator/simulator.ts';
import { guestSchema, type World, type WorldGuest } from '../../../simulator/world/schema.ts';
import { userToken } from './conversion.ts';

const clusterId = 'alpha';
const template = { vmid: 9000, node: 'pve1', name: 'noble' };

const goodBuild = defineBuild(1, 'Ubuntu 24.04. This build works.');
const badBuild = defineBuild(2, 'Ubuntu 24.04. This build does not boot.');

function defineBuild(number: 1 | 2, description: string): WorldGuest {
  return guestSchema.parse({
    ...template,
    template: true,
    config: {
      description,
      ostype: 'l26',
      memory: '2048',
      net0: `virtio=BC:24:11:00:90:0${number},bridge=vmbr0`,
      smbios1: `uuid=00000000-0000-4000-8000-00000000900${number}`,
      meta: `creation-qemu=9.0.2,ctime=${Date.UTC(2025, 5, number) / 1000}`,
    },
    // With so little data, the copies hardly delay the demo's start.
    disks: [{ key: 'scsi0', storage: 'local-lvm', size: '2G', data: '20M', image: `noble-${number}` }],
  });
}

/** Returns `world` with the template's first build. */
export function addGoodBuild(world: World): World {
  return {
    clusters: world.clusters.map((cluster) =>
      cluster.id === clusterId ? { ...cluster, guests: [...cluster.guests, goodBuild] } : cluster,
    ),
  };
}

/** Returns whether the build itself exists. Its replicas and a recovered template have other SMBIOS UUIDs. */
function hasBuild({ simulator }: StartedSimulator, build: WorldGuest): boolean {
  const guests = simulator.snapshot().clusters.flatMap((cluster) => cluster.guests);
  return guests.some(({ config }) => config['smbios1'] === build.config['smbios1']);
}

/**
 * Replaces the good build with the bad one, and queues its replication. Returns false if the good build is gone, so that
 * the user's recovery survives a restart.
 */
export async function makeBadBuild(running: StartedSimulator, { replicator }: TemplateHub): Promise<boolean> {
  if (!hasBuild(running, goodBuild)) return false;
  const { simulator } = running;
  await simulator.control({ do: 'remove-guest', cluster: clusterId, vmid: template.vmid, task: true });
  await simulator.control({ do: 'add-guest', cluster: clusterId, guest: badBuild });
  await simulator.control({ do: 'broadcast', cluster: clusterId });
  // A requested run starts at once. An automatic run would wait until the template is unchanged for a minute.
  await replicator?.request({ clusterId, trigger: 'COMMAND' });
  return true;
}

/** Suggests the undo on the server at `url`, in lines of at most 80 columns. Returns no lines if the bad build is gone. */
export function describeUndo(running: StartedSimulator, url: string): string[] {
  const address = running.addresses.find(({ cluster }) => cluster === clusterId);
  if (!address || !hasBuild(running, badBuild)) return [];
  const { vmid, node, name } = template;
  return [
    `  Undo the bad build of ${name}. Delete it, as "qm destroy ${vmid}" would:`,
    `    curl -k ${address.url}/api2/json/nodes/${node}/qemu/${vmid} \\`,
    `      -X DELETE -H 'Authorization: PVEAPIToken=${userToken}'`,
    `    Then press Recover at ${url}/templates/${clusterId}/${vmid}`,
  ];
}

import type { Cluster } from '../engine/cluster.ts';
import { isCdrom, isCloudinit, listBootDrives, readBootOrder } from '../engine/drives.ts';
import type { Guest } from '../engine/guests.ts';
import { parseProperties } from '../engine/property-string.ts';

/** Milliseconds from the start of a guest until cloud-init has applied the seed. */
export const seedTime = 60_000;

/**
 * Simulates cloud-init in a VM that has just started. Resolves to true when the guest powers itself off, and
 * to false if it has no seed, fails, or was stopped in the meantime.
 */
export async function applySeed(cluster: Cluster, guest: Guest): Promise<boolean> {
  const { config, node, pid } = guest;
  const drives = listBootDrives(config);
  const find = (volume = '') => cluster.volumes.findById(volume, node);
  const seeds = drives.filter(isCdrom).flatMap(({ volume }) => find(volume)?.file?.seed ?? []);
  const boot = config.get('boot');
  const order = boot === undefined ? drives.map(({ key }) => key) : readBootOrder(boot);
  const disk = order
    .map((key) => find(drives.find((drive) => drive.key === key && !isCdrom(drive))?.volume))
    .find((volume) => volume?.system);
  if (!disk?.system || seeds.length === 0) return false;
  const { behavior } = disk.system;
  disk.system = { behavior, seeded: 'started' };
  // With two `cidata` drives, cloud-init may read the wrong one.
  const isAmbiguous = seeds.length > 1 || drives.some(isCloudinit);
  // The agent's service binds to a virtio port that exists only if the option is on.
  const hasPort = parseProperties(config.get('agent') ?? '', 'enabled').get('enabled') === '1';
  const succeeds = seeds[0] === 'powers-off' || (seeds[0] === 'needs-agent' && hasPort);
  if (behavior !== 'boots' || isAmbiguous || !succeeds) return false;
  await cluster.clock.sleep(seedTime);
  if (guest.pid !== pid) return false;
  disk.system = { behavior, seeded: 'finished' };
  return true;
}

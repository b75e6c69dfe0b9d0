import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import { readSites } from '../../../features/links/support/two-sites.ts';
import { machine } from '../../../features/replication/support/small-world.ts';
import { labelDisks } from '../support/audit.ts';

const mebibyte = 1024 ** 2;

/**
 * Builds two clusters with small templates, to keep runs short. Each has an unmanaged VM with the same name
 * as an original.
 */
export async function buildSites(): Promise<WorldInput> {
  const { clusters } = await readSites();
  return labelDisks({
    clusters: clusters.map((cluster) => ({
      ...cluster,
      guests: [
        ...(cluster.guests ?? []).map((guest) => ({ ...guest, disks: (guest.disks ?? []).map(shrink) })),
        ...impostors.filter(({ site }) => site === cluster.id).map(({ guest }) => guest),
      ],
    })),
  });
}

type Disk = NonNullable<NonNullable<WorldInput['clusters'][number]['guests']>[number]['disks']>[number];

function shrink(disk: Disk): Disk {
  const isLarge = disk.key === 'scsi0' || disk.key === 'rootfs';
  return isLarge ? { ...disk, size: 512 * mebibyte, data: 128 * mebibyte } : disk;
}

const impostors = [
  { site: 'north', guest: withDisksOn('files', machine(201, 'north2', 'debian-12')) },
  { site: 'south', guest: withDisksOn('vault', machine(201, 'south2', 'debian-12')) },
];

function withDisksOn(storage: string, guest: ReturnType<typeof machine>): ReturnType<typeof machine> {
  return { ...guest, disks: (guest.disks ?? []).map((disk) => ({ ...disk, storage })) };
}

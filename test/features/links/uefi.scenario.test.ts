import { expect, test } from 'vitest';
import { listEquivalentGenerations } from '../../../src/inventory/lineage/generation.ts';
import { parseDisks } from '../../../src/proxmox/guests/disks.ts';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

const disks = [
  { key: 'scsi0', storage: 'local-lvm', size: '2G' },
  { key: 'efidisk0', storage: 'local-lvm', size: '4M', options: 'efitype=4m' },
];

test.each(['neither', 'lab', 'edge'])(
  'link copies and their replicas from an earlier release survive new EFI disk sizes and a lost database if %s is scanned first',
  async (first) => {
    const nodes = ['pve1', 'edge1', 'edge2'];
    const lab = await openScenario('link', {
      families: [familyOf('debian', { channels: 'tags' })],
      links: [labToEdge],
    });
    const clusters = lab.simulator.state().clusters.map(({ id }) => id);
    await lab.delete(9000);
    await lab.add(9000, 'debian-1.0.0', { disks });
    // Earlier releases hashed the configured size. A generation in the notes makes the first scan do the same.
    const options = lab.guests()[0]?.config ?? {};
    const [earlier = ''] = listEquivalentGenerations('qemu', { options, disks: parseDisks(options) }) ?? [];
    await lab.set(9000, { description: earlier });
    await lab.hub('scan');
    await lab.set(9000, { description: null });
    await lab.run();
    expect(await lab.hub('family', 'promote', 'debian', '1.0.0', 'stable')).toMatchObject({ code: 0 });
    const observe = async () => {
      const { code } = await lab.run();
      const stable = [];
      for (const node of nodes) stable.push(await lab.resolve('debian@stable', node));
      const notes = clusters.flatMap((id) => lab.guests(id).map(({ config }) => config['description']));
      return { code, stable, notes };
    };
    const before = await observe();
    expect(before.stable).not.toContain(null);
    expect(before.notes.join()).toContain(`generation=${earlier} build=${earlier}`);

    await lab.set(9000, { efidisk0: options['efidisk0']?.replace('size=4M', 'size=528K') ?? null });
    await lab.apply({ do: 'rescan', cluster: clusters.at(-1), node: nodes.at(-1) });
    expect(await observe()).toEqual(before);

    lab.loseDatabase();
    if (first !== 'neither') expect(await lab.hub('scan', '--cluster', first)).toMatchObject({ code: 0 });
    await lab.run();
    expect(await lab.hub('family', 'promote', 'debian', '1.0.0', 'stable')).toMatchObject({ code: 0 });
    expect(await observe()).toEqual(before);
  },
);

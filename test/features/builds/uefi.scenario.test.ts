import { expect, test } from 'vitest';
import { createNamingInputs } from '../../../src/features/families/index.ts';
import { createNameReconciler } from '../../../src/features/names/index.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { buildCluster, openBuildLab } from './support/build-lab.ts';

test.for([
  ['lvmthin', /^disks:base-\d+-disk-\d,efitype=4m/],
  ['zfspool', /^disks:base-\d+-disk-\d,efitype=4m/],
  ['dir', /^disks:\d+\/base-\d+-disk-\d\.qcow2,efitype=4m/],
] as const)(
  'a UEFI build on %s survives an interrupted conversion and a new EFI disk size',
  async ([type, volume]) => {
    let isInterrupted = false;
    const options = { bios: 'ovmf', machine: 'q35', agent: 'enabled=1,fstrim_cloned_disks=1', numa: 1 };
    const lab = await openBuildLab({
      clusters: [
        buildCluster({
          storages: [
            { id: 'staging', type: 'dir', content: ['import', 'iso'] },
            { id: 'disks', type, content: ['images'] },
          ],
        }),
      ],
      source: { options, packages: ['git'] },
      // The first conversion stops before the EFI disk, and its response is lost.
      injectFaults: (transport) => async (request) => {
        if (!request.path.endsWith('/template') || isInterrupted) return transport(request);
        isInterrupted = true;
        const response = await transport({ ...request, body: 'disk=scsi0' });
        return { ...response, status: 596 };
      },
    });

    expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED' });
    const names = createNameReconciler({
      ...lab.server(),
      inputs: createNamingInputs(lab.server()),
      random: () => 1,
      logger: createSilentLogger(),
    });
    const applyAliases = () => {
      names.trigger();
      return lab.environment.drive(names.settled());
    };
    await applyAliases();

    const config = {
      bios: 'ovmf',
      machine: 'q35',
      efidisk0: expect.stringMatching(volume),
      scsi1: expect.stringContaining('cloudinit'),
    };
    const templates = [
      { node: 'pve1', name: 'linux', config },
      { node: 'pve2', name: 'linux', config },
    ];
    expect(lab.state().guests).toMatchObject(templates);
    // The half-converted template was rolled back, so the VM was built and booted twice.
    expect(lab.countTasks('qmstart')).toBe(4);

    // A migration writes the size of the variable store, and `qm rescan` that of the volume.
    for (const {
      vmid,
      config: { efidisk0 = '' },
    } of lab.state().guests) {
      const resized = efidisk0.replace(/size=\w+/, (size) => (size === 'size=4M' ? 'size=528K' : 'size=4M'));
      await lab.environment.simulator.control({ do: 'set-guest', vmid, config: { efidisk0: resized } });
    }
    const { clones } = lab.state().counts;
    await lab.replicate();
    await lab.build();
    await applyAliases();

    expect(await lab.served()).toEqual(['first', 'first']);
    expect(lab.state()).toMatchObject({ guests: templates, counts: { clones } });
    expect(lab.countTasks('qmcreate')).toBe(2);
    expect(lab.leftovers()).toEqual([]);
  },
);

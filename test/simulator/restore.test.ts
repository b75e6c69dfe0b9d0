import { expect, test } from 'vitest';
import { Lab } from './support.ts';

const identity = { smbios1: 'uuid=0b0c7a52-6f0e-4c53-9d55-0d6c1c1f2a01', meta: 'ctime=1700000000' };
const vmgenid = '5d1f0c1e-2b7a-4a0c-8a57-3f6f4f0a9b02';

test.each([100, 777])(
  'a backup that is restored as %i keeps its identity, except for vmgenid',
  async (as) => {
    const lab = new Lab();
    await lab.control({ do: 'set-guest', vmid: 100, config: { ...identity, vmgenid } });
    await lab.control({ do: 'restore-guest', vmid: 100, as });
    const config = lab.guest(as)?.config;
    expect(config).toMatchObject({ ...identity, vmgenid: expect.not.stringContaining(vmgenid) });
    expect(config?.['scsi0']).toContain(`vm-${as}-disk-0`);
    expect(lab.simulator.state().clusters[0]?.tasks).toMatchObject([{ type: 'qmrestore', id: String(as) }]);
  },
);

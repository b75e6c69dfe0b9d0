/** Tests that protected replicas are reported and left unchanged. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { logConversion } from '../../support/conversion-task.ts';
import { openCliEnvironment, type CliEnvironment } from '../../support/environment/cli-environment.ts';

let scenario: CliEnvironment;

beforeEach(async () => {
  scenario = await openCliEnvironment('class-privileges', { policy: { keepPreviousDays: 0 } });
  await scenario.hub('replicate', 'run');
});
afterEach(() => scenario.close());

/** The only replica, 100 on pve2. */
const replica = 100;

function find(vmid: number) {
  return scenario.state().guests.find((guest) => guest.vmid === vmid);
}

function destroyed(): number {
  return scenario.state().tasks.filter(({ type }) => type === 'qmdestroy').length;
}

async function outdate(): Promise<void> {
  await scenario.control({ do: 'resize-disk', vmid: 9000, disk: 'scsi0', size: '3G' });
  // The template has no UUID, so it looks like a new guest now.
  await scenario.control(logConversion(scenario.clock, { vmid: 9000, node: 'pve1' }));
}

describe('an outdated replica', () => {
  it('is kept alongside its replacement until Proxmox protection is disabled', async () => {
    await scenario.control({ do: 'set-guest', vmid: replica, config: { protection: '1' } });
    await outdate();
    const { stdout } = await scenario.hub('replicate', 'plan');
    expect(stdout).toMatch(/^ {2}keep +100 debian-12-replica\S* on pve2: PROTECTED: .*--protection 0/m);
    const run = await scenario.hub('replicate', 'run');
    expect(run.code).toBe(0);
    expect(find(replica)).toMatchObject({ config: { protection: '1' } });
    expect(find(101)).toMatchObject({ node: 'pve2', template: true });
    expect(destroyed()).toBe(0);
    expect(await scenario.hubJson('replicate', 'plan')).toMatchObject([
      { remove: [], keep: [{ vmid: replica, cause: 'REPLACED', reasonCode: 'PROTECTED' }] },
    ]);

    await scenario.control({ do: 'set-guest', vmid: replica, config: { protection: null } });
    expect((await scenario.hub('replicate', 'run')).code).toBe(0);
    expect(find(replica)).toBeUndefined();
  });

  it('is listed for removal in the plan if it is not protected', async () => {
    await outdate();
    const { stdout } = await scenario.hub('replicate', 'plan');
    expect(stdout).toMatch(
      /^ {2}remove +100 debian-12-replica\S* on pve2 \(another template replaces it\)$/m,
    );
  });
});

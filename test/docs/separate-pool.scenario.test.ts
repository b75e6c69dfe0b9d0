/** Follows "Keep copies out of a pool" in docs/guides/replication-policies.md. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import type { Administrator } from '../workflows/support/administrator.ts';
import { listOwnGuests } from '../workflows/support/diagnosis.ts';
import { openSimulatedLab } from '../workflows/support/simulated-lab.ts';
import { runWorkflow } from '../workflows/support/workflow.ts';

const name = 'noble';
const poolShape = z.object({ members: z.array(z.object({ vmid: z.int() })) });

async function listMembers({ lab }: Administrator, pool: string): Promise<string[]> {
  const { members } = await lab.client.call({ method: 'GET', path: `/pools/${pool}`, schema: poolShape });
  const vmids = new Set(members.map(({ vmid }) => vmid));
  const guests = await listOwnGuests(lab);
  return guests
    .filter(({ vmid }) => vmids.has(vmid))
    .map((guest) => guest.name)
    .toSorted();
}

async function separateCopies(admin: Administrator, vmid: number): Promise<void> {
  const { lab } = admin;
  const request = { path: '/pools', schema: z.unknown() };
  const poolid = 'replicas';
  await lab.client.call({ ...request, method: 'POST', parameters: { poolid } });
  await lab.runCommand(`template-hub replicate policy set lab pool=${poolid}`);
  await lab.client.call({ ...request, method: 'PUT', parameters: { poolid, vms: vmid, 'allow-move': true } });
}

test("the policy's pool keeps replicas and previous images out of the original's pool", async () => {
  const run = async (admin: Administrator) => {
    const first = await admin.make({ name, pool: 'course' });
    await admin.expectServed();
    expect(await listMembers(admin, 'course')).toEqual([name, `${name}-replica`]);

    await separateCopies(admin, (await admin.resolve(name, 'pve2')).vmid);
    await admin.expectServed();
    await admin.delete(first);
    await admin.make({ name, pool: 'course' });
    await admin.expectServed();

    expect(await listMembers(admin, 'course')).toEqual([name]);
    expect(await listMembers(admin, 'replicas')).toEqual([
      `${name}-replica`,
      expect.stringMatching(/^previous-/),
    ]);
  };
  await runWorkflow(
    { title: 'keep copies out of a pool', hasTwoNodes: true, run },
    { kind: 'qemu', namePattern: '<name>-replica' },
    openSimulatedLab,
  );
});

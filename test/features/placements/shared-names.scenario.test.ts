/** Clusters in which the originals of two pools have the same name. */
import { assert, describe, expect, test } from 'vitest';
import { z } from 'zod';
import type { ReplicationPolicyInput } from '../../../src/features/placements/policy/policy.ts';
import { openScenario } from '../../support/environment/scenario.ts';
import { adviceSchema, findRemedy } from '../../support/remedies.ts';

const problemsSchema = z.array(z.object({ code: z.string(), severity: z.string() }));

async function openLab(policy: ReplicationPolicyInput) {
  const lab = await openScenario('three-nodes', { policy });
  for (const { vmid } of lab.guests()) await lab.delete(vmid);
  await lab.admin('POST', '/pools', { poolid: 'team' });
  const listOn = (node: string) => lab.guests().filter((guest) => guest.node === node);
  return {
    ...lab,
    listOn,
    /** The memory size tells which original a template was copied from. */
    make: async (vmid: number, node: string, poolid?: string) => {
      await lab.add(vmid, 'web', { node, config: { memory: String(vmid), tags: 'web' } });
      if (poolid) await lab.admin('PUT', '/pools', { poolid, vms: String(vmid) });
    },
    settle: async () => {
      for (let pass = 0; pass < 2; pass++) {
        await lab.advance(20_000);
        await lab.run();
      }
    },
    /** Returns the original whose image the lookup by name gives on each node. */
    lookUp: async () => {
      const originals = [];
      for (const node of ['pve1', 'pve2', 'pve3']) {
        const vmid = await lab.resolve('web', node);
        const guest = listOn(node).find((item) => item.vmid === vmid);
        originals.push(guest ? Number(guest.config['memory']) : null);
      }
      return originals;
    },
    listNames: (node: string) =>
      listOn(node)
        .map(({ name }) => name)
        .sort(),
    readConflict: async () =>
      adviceSchema
        .array()
        .parse(await lab.hubJson('status'))
        .find(({ code }) => code === 'SAME_NAME_OTHER_POOL'),
    listProblems: async () => problemsSchema.parse(JSON.parse((await lab.hub('status', '--json')).stdout)),
  };
}

describe.each([
  { policy: {}, replicaName: 'web-replica' },
  { policy: { namePattern: '<name>' }, replicaName: 'web' },
])('with replicas named $replicaName', ({ policy, replicaName }) => {
  test('each node keeps its own copy made by hand, and no replica gets the name', async () => {
    const lab = await openLab(policy);
    await lab.make(500, 'pve1', 'team');
    await lab.make(600, 'pve2');
    await lab.settle();

    expect(await lab.lookUp()).toEqual([500, 600, null]);
    expect(lab.listNames('pve1')).toEqual(['namesake-600-web', 'web']);
    expect(lab.listNames('pve3')).toEqual(['namesake-500-web', 'namesake-600-web']);
    expect(await lab.listProblems()).toEqual([{ code: 'SAME_NAME_OTHER_POOL', severity: 'WARNING' }]);
    expect(await lab.readConflict()).toMatchObject({ commands: [] });
  });

  test.each([500, 501])('a later namesake gets none of our nodes when we rebuild as %i', async (vmid) => {
    const lab = await openLab(policy);
    await lab.make(500, 'pve1');
    await lab.settle();
    await lab.make(400, 'pve2', 'team');
    await lab.settle();
    expect(await lab.lookUp()).toEqual([500, 500, 500]);

    await lab.delete(500);
    await lab.settle();
    expect(lab.listNames('pve1')).toEqual(['namesake-400-web']);
    await lab.make(vmid, 'pve1');
    await lab.settle();

    expect(await lab.lookUp()).toEqual([vmid, vmid, vmid]);
    expect(lab.listNames('pve3')).toEqual(['namesake-400-web', replicaName]);
  });
});

test('a node gets its own image again after a rebuild, and no other in the meantime', async () => {
  const lab = await openLab({});
  await lab.make(500, 'pve1', 'team');
  await lab.make(600, 'pve2');
  await lab.settle();

  await lab.delete(600);
  await lab.settle();
  expect(await lab.lookUp()).toEqual([500, null, null]);

  await lab.make(601, 'pve2');
  await lab.settle();
  expect(await lab.lookUp()).toEqual([500, 601, null]);
});

test('a replica gets its name and tags once the other original is renamed', async () => {
  const lab = await openLab({ tags: { copy: true } });
  const listTagged = () => lab.listOn('pve1').filter(({ config }) => config['tags'] === 'web');
  await lab.make(500, 'pve1', 'team');
  await lab.make(600, 'pve2');
  await lab.settle();
  expect(listTagged()).toMatchObject([{ vmid: 500 }]);

  await lab.set(500, { name: 'shop' });
  await lab.settle();

  expect(await lab.lookUp()).toEqual([600, 600, 600]);
  expect(lab.listNames('pve3')).toEqual(['shop-replica', 'web-replica']);
  expect(listTagged()).toHaveLength(2);
  expect(await lab.listProblems()).toEqual([]);
});

test('moving the originals into one pool leaves each node with the image that it had', async () => {
  const lab = await openLab({ namePattern: '<name>' });
  await lab.make(500, 'pve1', 'team');
  await lab.make(600, 'pve2');
  await lab.settle();

  await lab.admin('PUT', '/pools', { poolid: 'team', vms: '600' });
  await lab.settle();
  expect(await lab.lookUp()).toEqual([500, 600, 500]);
  expect(lab.listNames('pve1')).toEqual(['namesake-600-web', 'web']);

  await lab.hub('replicate', 'remove', '--excluded', '--cluster', 'lab', '--yes');

  expect(await lab.lookUp()).toEqual([500, 600, 500]);
  expect(lab.guests().map(({ name }) => name)).toEqual(['web', 'web', 'web']);
});

test("recovery comes before giving a deleted original's name to another pool, and doctor gives its caution", async () => {
  const lab = await openLab({});
  await lab.make(500, 'pve1');
  await lab.settle();
  await lab.make(400, 'pve2', 'team');
  await lab.settle();
  await lab.delete(500);
  await lab.settle();

  const conflict = await lab.readConflict();
  assert(conflict);
  expect(conflict.remedies).toEqual(['recover', 'pool', 'remove'].map((word) => findRemedy(conflict, word)));
  const { label, caution } = conflict.remedies[0] ?? {};
  const [command = ''] = conflict.commands;
  for (const flags of [[], ['--json']]) {
    const output = (await lab.hub('doctor', ...flags)).stdout.replaceAll(/\s+/g, ' ');
    expect(output).toContain(command);
    const [before] = output.split(command);
    for (const text of [label, caution]) expect(before).toContain(text);
  }

  expect(await lab.hub(...command.split(' ').slice(1), '--yes')).toMatchObject({ code: 0 });
  await lab.settle();
  expect(await lab.lookUp()).toEqual([500, 500, 500]);
});

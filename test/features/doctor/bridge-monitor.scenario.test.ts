/** A missing bridge is reported for the templates in service. The account has the role that `init` prints. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { listProblems } from '../../../src/features/status/index.ts';
import { base, noticeMs, startCourse } from '../../portal/support/course.ts';
import { importAndStart, original, promisedMs } from '../../portal/support/site.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { adviceSchema } from '../../support/remedies.ts';
import { listAdviceDefects } from '../../workflows/support/advice.ts';
import { buildWorld, clusterId } from '../replication/support/small-world.ts';

const hourMs = 3_600_000;
const both = ['vmbr0', 'vmbr1'];
const onBridge = (bridge: string) => ({ net0: `virtio=BC:24:11:00:00:09,bridge=${bridge}` });

describe.each([
  { guestKind: 'qemu', storage: 'lvmthin' },
  { guestKind: 'lxc', storage: 'zfs' },
  { guestKind: 'qemu', storage: 'shared' },
] as const)('a $guestKind template on $storage storage', ({ guestKind, storage }) => {
  test.each([base, original])(
    '$name moves to a bridge that only its own node has',
    async ({ vmid, name }) => {
      const portal = await importAndStart(storage, { guestKind });
      const { cluster } = portal;
      await cluster.control({ do: 'set-node', node: 'pve1', bridges: both });
      await startCourse(portal);
      await cluster.edit(vmid, {
        net0: String(cluster.getGuest(vmid).config.net0).replace('vmbr0', 'vmbr1'),
      });
      await portal.wait(noticeMs + promisedMs);
      await portal.skipToNextRun({ days: 1 });
      const warning = (nodes: string) => ({
        severity: 'WARNING',
        code: 'BRIDGE_MISSING',
        message: `Clones of ${name} (${vmid}) cannot start on ${nodes}, because bridge vmbr1 is missing there.`,
      });
      expect(await portal.listWarnings()).toEqual([warning('pve2 and pve3')]);

      await cluster.control({ do: 'set-node', node: 'pve2', bridges: both });
      await portal.skipToNextRun();
      expect(await portal.listWarnings()).toEqual([warning('pve3')]);
      await cluster.control({ do: 'set-node', node: 'pve3', bridges: both });
      await portal.skipToNextRun();
      expect(await portal.listWarnings()).toEqual([]);
    },
  );
});

test.each([true, false])("a shared base serves only its class's nodes (replicate: %s)", async (replicate) => {
  const portal = await importAndStart('shared');
  const sourceVmid = original.vmid;
  const { databaseId: classId } = await portal.createClass(
    `name: "Net", sourceVmid: ${sourceVmid}, students: 0, teacherMachine: false, nodes: ["pve1", "pve2"]`,
  );
  await portal.makeBase({ classId, sourceVmid }, { ...base, material: 'week 1', replicate });
  await portal.cluster.edit(base.vmid, { net1: 'virtio,bridge=vmbr1' });
  await portal.skipToNextRun({ days: 1 });
  expect(await portal.listWarnings()).toMatchObject([
    { code: 'BRIDGE_MISSING', message: expect.stringContaining('on pve1 and pve2,') },
  ]);
});

const naming = (vmid?: number) => expect.stringContaining(`(${vmid})`);

type Scenario = Awaited<ReturnType<typeof openScenario>>;

async function scanBridges(lab: Scenario) {
  await lab.hub('scan');
  const problems = z.array(z.looseObject({ code: z.string() })).parse(await lab.hubJson('status'));
  return problems.filter(({ code }) => code === 'BRIDGE_MISSING');
}

test('an SDN network is reported once for a node outside its zone, also while that node is off', async () => {
  const lab = await openScenario('sdn');
  await lab.run();
  const expected = [{ key: 'lab/bridge-lab10/BRIDGE_MISSING', nodes: ['pve3'], message: naming(9000) }];
  expect(await scanBridges(lab)).toMatchObject(expected);
  await lab.apply({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await lab.advance(2 * hourMs);
  expect(await scanBridges(lab)).toMatchObject(expected);
});

test.each([{ nodes: { exclude: ['pve3'] } }, { templates: { exclude: { vmids: [9000] } } }])(
  'a node that gets no copy under the policy %j needs no bridge',
  async (policy) => {
    const lab = await openScenario('sdn', { policy });
    await lab.run();
    expect(await scanBridges(lab)).toEqual([]);
  },
);

test('a bridge that no node has is reported, unless the account may not see it', async () => {
  const lab = await openScenario('one-template');
  await lab.set(9000, onBridge('vmbr9'));
  await lab.run();
  const expected = [{ key: 'lab/bridge-vmbr9/BRIDGE_MISSING', nodes: ['pve1', 'pve2'] }];
  expect(await scanBridges(lab)).toMatchObject(expected);
  expect((await lab.hub('status')).stdout).toContain('Bridge missing');

  const acl = { path: '/sdn/zones/localnetwork/vmbr9', id: 'hub@pve' };
  await lab.apply({ do: 'set-acl', acl: { ...acl, role: 'PVEVMUser' } });
  expect(await scanBridges(lab)).toEqual([]);
  await lab.apply({ do: 'set-acl', acl: { ...acl, role: 'PVEAuditor' } });
  expect(await scanBridges(lab)).toMatchObject(expected);
});

test('a bridge that was created counts once it is applied', async () => {
  const lab = await openScenario('one-template');
  await lab.apply({ do: 'set-node', node: 'pve1', bridges: both });
  await lab.set(9000, onBridge('vmbr1'));
  await lab.run();
  const key = 'lab/bridge-vmbr1/BRIDGE_MISSING';
  const advising = (pattern: RegExp) => [
    { key, severity: 'WARNING', nodes: ['pve2'], remedies: [{ label: expect.stringMatching(pattern) }] },
  ];
  expect(await scanBridges(lab)).toMatchObject(advising(/^Create .* apply /));

  await lab.apply({ do: 'set-node', node: 'pve2', pendingBridges: ['vmbr1'] });
  expect(await scanBridges(lab)).toMatchObject(advising(/^Apply /));
  await lab.apply({ do: 'set-node', node: 'pve2', bridges: both, pendingBridges: [] });
  expect(await scanBridges(lab)).toEqual([]);
});

test('a bridge that no node lists may be in interfaces.d, as the warning and a blocked link say', async () => {
  const lab = await openScenario('link', { links: [labToEdge] });
  const setBridges = async (unlistedBridges: string[]) => {
    for (const { id: cluster, nodes } of lab.simulator.state().clusters)
      for (const { name: node } of nodes)
        await lab.apply({ do: 'set-node', cluster, node, bridges: both, unlistedBridges });
  };
  await setBridges(['vmbr1']);
  await lab.set(9000, onBridge('vmbr1'));
  await lab.run();
  const problems = z.array(adviceSchema).parse(await scanBridges(lab));
  const advice = problems.map(({ remedies: [first] }) => `${first?.label} ${first?.caution}`);
  expect(advice).toHaveLength(2);
  expect(advice).toContainEqual(expect.stringMatching(/interfaces\.d.*acknowledge/));
  expect(advice).toContainEqual(expect.stringMatching(/interfaces\.d to \/etc\/network\/interfaces\b/));
  expect(JSON.stringify(problems)).not.toMatch(/cannot start|is missing|has no bridge|lacks/);
  expect(problems.flatMap((problem) => listAdviceDefects(problem))).toEqual([]);

  await setBridges([]);
  await lab.run();
  expect(await scanBridges(lab)).toEqual([]);
  expect(lab.guests('edge')).not.toEqual([]);
});

test.each([
  ['/sdn/zones/labs', []],
  ['/sdn/zones/labs/lab10', []],
  ['/sdn/zones/labs/other', [{ nodes: ['pve3'] }]],
])('an SDN network is not reported where it exists, with NoAccess on %s', async (path, expected) => {
  const lab = await openScenario('sdn');
  await lab.run();
  await lab.apply({ do: 'set-acl', acl: { path, id: 'hub@pve', role: 'NoAccess' } });
  expect(await scanBridges(lab)).toMatchObject(expected);
});

test("a link copy is reported in the link's target, once a node there loses its bridge", async () => {
  const lab = await openScenario('link', { links: [labToEdge] });
  await lab.add(9100, 'router', { config: onBridge('vmbr0') });
  await lab.run();
  expect(await scanBridges(lab)).toEqual([]);
  const { node = '', vmid } = lab.guests('edge').find(({ name }) => name === 'router') ?? {};
  await lab.apply({ do: 'set-node', cluster: 'edge', node, bridges: ['lan'] });
  expect(await scanBridges(lab)).toMatchObject([{ clusterId: 'edge', nodes: [node], message: naming(vmid) }]);
});

test('a version is reported until it is retired', async () => {
  const lab = await openScenario('one-template', {
    families: [familyOf('debian', { keep: { versions: 1 } })],
  });
  await lab.set(9000, onBridge('vmbr9'));
  await lab.run();
  expect(await scanBridges(lab)).toMatchObject([{ message: naming(9000) }]);
  await lab.add(9001, 'debian-2.0.0', { config: onBridge('vmbr0') });
  await lab.run();
  await lab.advance(48 * hourMs);
  await lab.run();
  expect(await scanBridges(lab)).toEqual([]);
});

test('a server asks every node hourly, and a node that lacks a bridge in every scan', async () => {
  const asked: string[] = [];
  const lab = await createTestEnvironment({
    world: buildWorld({ local: 0 }),
    policy: { sharedStorage: 'skip' },
    onRequest: ({ path }) => asked.push(...(/(\w+)\/network/.exec(path)?.slice(1) ?? [])),
  });
  onTestFinished(() => lab.close());
  await lab.simulator.control({ do: 'set-guest', vmid: 9500, config: onBridge('vmbr0') });
  const server = lab.boot();
  const scanAfter = async (ms: number) => {
    asked.length = 0;
    await lab.clock.advance(ms);
    await lab.drive(server.replicator.scan(clusterId));
    const problems = await listProblems(lab.store, lab.clock);
    return {
      asked: [...new Set(asked)].sort(),
      lacking: problems.find(({ code }) => code === 'BRIDGE_MISSING')?.nodes ?? [],
    };
  };
  const all = ['pve1', 'pve2', 'pve3'];
  await scanAfter(0);
  expect(await scanAfter(60_000)).toEqual({ asked: [], lacking: [] });
  await lab.simulator.control({ do: 'set-node', node: 'pve3', bridges: [] });
  expect(await scanAfter(hourMs)).toEqual({ asked: all, lacking: ['pve3'] });
  expect(await scanAfter(60_000)).toEqual({ asked: ['pve3'], lacking: ['pve3'] });

  const fault = {
    kind: 'refuse',
    method: 'GET',
    path: '/nodes/pve3/network',
    status: 500,
    reason: 'broken',
  } as const;
  await lab.simulator.control({ do: 'fault-on', fault });
  expect(await scanAfter(hourMs)).toEqual({ asked: all, lacking: ['pve3'] });
  await lab.simulator.control({ do: 'fault-off' });
  await lab.simulator.control({ do: 'set-node', node: 'pve3', bridges: ['vmbr0'] });
  expect(await scanAfter(60_000)).toEqual({ asked: all, lacking: [] });

  await lab.simulator.control({ do: 'set-node', node: 'pve3', bridges: [], pendingBridges: ['vmbr0'] });
  expect(await scanAfter(hourMs)).toEqual({ asked: all, lacking: ['pve3'] });
  expect(await scanAfter(60_000)).toEqual({ asked: ['pve3'], lacking: ['pve3'] });
  await lab.simulator.control({ do: 'set-node', node: 'pve3', bridges: ['vmbr0'], pendingBridges: [] });
  expect(await scanAfter(60_000)).toEqual({ asked: all, lacking: [] });
});

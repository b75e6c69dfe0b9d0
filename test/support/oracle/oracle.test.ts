import { describe, expect, it } from 'vitest';
import { createSimulator } from '../../../src/simulator/simulator.ts';
import { ManualClock } from '../manual-clock.ts';
import { listHarm, type OwnTemplate } from './harm.ts';
import {
  judge,
  listDefects,
  type Cause,
  type Expectations,
  type Intent,
  type ReportedProblem,
} from './oracle.ts';

const noble: Intent = { clusterId: 'lab', name: 'noble', content: 'new', proxmoxNames: ['noble'] };

interface Copy {
  readonly type?: 'qemu' | 'lxc';
  readonly image?: string;
  readonly config?: Record<string, string>;
}

function buildTemplate(vmid: number, node: string, { type = 'qemu', image = 'new', config }: Copy) {
  const disks = [{ key: type === 'lxc' ? 'rootfs' : 'scsi0', storage: 'data', size: '4M', image }];
  return { vmid, node, type, name: 'noble', template: true, config, disks };
}

/** pve1 has the original 100, and pve2 the copy 101. Only pve1 has `vmbr1` and the mapped GPU. */
function openSite(copy: Copy = {}, answers: Record<string, number> = { pve1: 100, pve2: 101 }) {
  const cluster = {
    id: 'lab',
    name: 'lab',
    nodes: [{ name: 'pve1', bridges: ['vmbr0', 'vmbr1'] }, { name: 'pve2' }],
    storages: [{ id: 'data', type: 'zfspool' as const }],
    mappings: [{ type: 'pci' as const, id: 'gpu', nodes: ['pve1'] }],
    guests: [buildTemplate(100, 'pve1', { ...copy, image: 'new' }), buildTemplate(101, 'pve2', copy)],
  };
  const world = { clusters: [cluster] };
  const simulator = createSimulator({ world, clock: new ManualClock(), random: () => 0 });
  const lookUp = async (_: Intent, node: string) => ({ lookup: answers[node] });
  const listKinds = async (problems: ReportedProblem[] = [], expectations: Partial<Expectations> = {}) => {
    const findings = await judge({ simulator, lookUp, problems }, { intents: [noble], ...expectations });
    return [...new Set(findings.map(({ kind }) => kind))];
  };
  return { simulator, lookUp, listKinds };
}

function warn(code: string, message: string, fields: Partial<ReportedProblem> = {}): ReportedProblem {
  return { code, message, severity: 'WARNING', clusterId: 'lab', nodes: [], vmids: [], ...fields };
}

describe('the shared oracle', () => {
  it('accepts the intended disk on every node, and leaves the simulator as it was', async () => {
    const { simulator, listKinds } = openSite();
    const before = simulator.state();
    expect(await listKinds()).toEqual([]);
    expect(simulator.state()).toEqual(before);
  });

  it.each([
    ['another disk', { image: 'old' }, undefined],
    ['nothing', {}, { pve1: 100 }],
    ['a deleted guest', {}, { pve1: 100, pve2: 999 }],
    ["another node's disk", {}, { pve1: 100, pve2: 100 }],
    ['a template whose mapped device the node lacks', { config: { hostpci0: 'mapping=gpu' } }, undefined],
  ])('finds a lookup that gives %s, unless people chose that', async (_, copy, answers) => {
    const { listKinds } = openSite(copy, answers);
    expect(await listKinds()).toEqual(['false_green']);
    expect(await listKinds([], { intents: [{ ...noble, exemptNodes: ['pve2'] }] })).toEqual([]);
  });

  it('finds a disk that is smaller than on another node, and one whose linked clones miss a resize', async () => {
    const { simulator, lookUp } = openSite();
    await simulator.control({ do: 'resize-disk', vmid: 100, size: '8M' });
    expect((await listDefects({ simulator, lookUp }, [noble])).map(({ message }) => message)).toEqual([
      'noble on pve1: a clone of 100 gets 4194304 bytes on scsi0 instead of 8388608',
      'noble on pve2: a clone of 101 gets 4194304 bytes on scsi0 instead of 8388608',
    ]);
  });

  it('finds a name that two templates of a node have in Proxmox', async () => {
    const { simulator, listKinds } = openSite();
    await simulator.control({ do: 'add-guest', guest: buildTemplate(102, 'pve2', {}) });
    expect(await listKinds()).toEqual(['false_green']);
  });

  it('accepts a defect only with a warning that has its subject and its cause', async () => {
    const { listKinds } = openSite({ image: 'old' });
    const cause: Cause = { codes: ['PRIVILEGE_MISSING'], mentions: ['Mapping.Use'], affects: () => true };
    const check = (problem: ReportedProblem, causes = [cause]) =>
      listKinds([problem], { causes, intents: [{ ...noble, vmids: [100], classId: 7 }] });
    const right = warn('PRIVILEGE_MISSING', 'noble needs Mapping.Use.');
    const vague = { ...right, message: 'noble-old of class 70 needs Mapping.Use' };
    expect(await check(right)).toEqual([]);
    expect(await check({ ...vague, nodes: ['pve2'] })).toEqual([]);
    expect(await check({ ...vague, vmids: [100] })).toEqual([]);
    expect(await check({ ...right, message: 'Class 7 needs Mapping.Use' })).toEqual([]);
    expect(await check(vague)).toEqual(['false_green']);
    expect(await check({ ...right, severity: 'INFO' })).toEqual(['false_green']);
    expect(await check({ ...right, clusterId: 'edge' })).toEqual(['false_green']);
    expect(await check(right, [{ ...cause, affects: undefined }])).toEqual(['false_green']);
    expect(await check({ ...right, code: 'REPLICA_OUTDATED' })).toEqual(['false_green', 'false_alarm']);
    expect(await check({ ...right, message: 'noble needs VM.Clone' })).toEqual([
      'false_green',
      'false_alarm',
    ]);
  });

  it.each([
    ['qemu', 'virtio,bridge=vmbr1'],
    ['lxc', 'name=eth0,bridge=vmbr1'],
  ] as const)(
    'requires a warning with the bridge and the node that a clone lacks (%s)',
    async (type, net0) => {
      const { simulator, listKinds } = openSite({ type, config: { net0 } });
      const warning = warn('BRIDGE_MISSING', 'noble needs vmbr1', { nodes: ['pve2'] });
      expect(await listKinds()).toEqual(['false_green']);
      expect(await listKinds([{ ...warning, nodes: ['pve1'] }])).toEqual(['false_green', 'false_alarm']);
      expect(await listKinds([warning])).toEqual([]);
      await simulator.control({ do: 'set-node', node: 'pve2', bridges: ['vmbr1'] });
      expect(await listKinds([warning])).toEqual(['false_alarm']);
    },
  );

  it('skips a node that is off, and accepts its warning only then', async () => {
    const { simulator, listKinds } = openSite({}, { pve1: 100 });
    const warning = warn('NODE_OFFLINE', 'A node is offline', { nodes: ['pve2'] });
    expect(await listKinds([warning])).toEqual(['false_green', 'false_alarm']);
    await simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } });
    expect(await listKinds([warning])).toEqual([]);
  });

  it('requires that a template which people have given up is not served', async () => {
    const intents = [{ clusterId: 'lab', name: 'noble', content: undefined }];
    expect(await openSite().listKinds([], { intents })).toEqual(['false_green']);
    expect(await openSite({}, {}).listKinds([], { intents })).toEqual([]);
  });

  it('accepts a note only for what people may have chosen, and no warning about that', async () => {
    const { listKinds } = openSite({ image: 'own' });
    const cause: Cause = { codes: ['LINK_NAME_DIFFERS'], affects: () => true };
    const choice = { causes: [{ ...cause, isChoice: true }] };
    const note = warn('LINK_NAME_DIFFERS', 'noble differs', { severity: 'INFO' });
    expect(await listKinds([note], { causes: [cause] })).toEqual(['false_green']);
    expect(await listKinds([note], choice)).toEqual([]);
    expect(await listKinds([], choice)).toEqual(['false_green']);
    expect(await listKinds([{ ...note, severity: 'WARNING' }], choice)).toEqual(['false_alarm']);
  });

  it("accepts a warning in a link's source if it names the original or a node on the way", async () => {
    const { listKinds } = openSite({ image: 'old' });
    const expectations: Expectations = {
      intents: [{ ...noble, vmids: [100], origin: { clusterId: 'main', vmids: [900], nodes: ['main1'] } }],
      causes: [{ codes: ['NO_SPACE'], affects: () => true }],
    };
    const check = (fields: Partial<ReportedProblem>) =>
      listKinds([warn('NO_SPACE', 'No room', { clusterId: 'main', ...fields })], expectations);
    expect(await check({ vmids: [900] })).toEqual([]);
    expect(await check({ nodes: ['main1'] })).toEqual([]);
    expect(await check({ vmids: [100], nodes: ['main2'] })).toEqual(['false_green']);
  });

  it("compares students' disks", async () => {
    const { listKinds } = openSite();
    const student = { clusterId: 'lab', vmid: 101, content: 'new' };
    expect(await listKinds([], { students: [student] })).toEqual([]);
    expect(await listKinds([], { students: [{ ...student, content: 'next' }] })).toEqual(['wrong_student']);
  });
});

describe("the harm to a link's target", () => {
  const own: OwnTemplate = { clusterId: 'lab', name: 'noble', content: 'new', ownsName: true };
  const listKinds = async (site: ReturnType<typeof openSite>, changes: Partial<OwnTemplate> = {}) => [
    ...new Set((await listHarm(site, [{ ...own, ...changes }])).map(({ kind }) => kind)),
  ];

  it('includes an image without a copy, or with only a previous image', async () => {
    const site = openSite({ image: 'own' });
    const deleted = { content: 'own', ownsName: false };
    expect(await listKinds(site, deleted)).toEqual([]);
    await site.simulator.control({ do: 'set-guest', vmid: 101, config: { name: 'previous-101-noble' } });
    expect(await listKinds(site, deleted)).toEqual(['image_lost']);
    await site.simulator.control({ do: 'remove-guest', vmid: 101 });
    expect(await listKinds(site, deleted)).toEqual(['image_lost']);
  });

  it('includes a lookup that gives another image, but not one that gives nothing', async () => {
    expect(await listKinds(openSite({ image: 'linked' }), { rivals: ['linked'] })).toEqual(['name_taken']);
    expect(await listKinds(openSite({}, { pve1: 100 }))).toEqual([]);
  });

  it('includes another image under the name in Proxmox, unless it was there first', async () => {
    const site = openSite({ image: 'linked' }, { pve1: 100 });
    expect(await listKinds(site)).toEqual(['name_taken']);
    expect(await listKinds(site, { rivals: ['linked'] })).toEqual([]);
  });
});

/** Replication and recovery on Proxmox VE 9.3, whose datacenter can forbid a VMID that no guest has. */
import { expect, test } from 'vitest';
import { labToEdge } from '../support/environment/scenario.ts';
import { listRange, openNextIdLab } from '../support/next-id.ts';

const replicas = /^base-.*replica/;
const ok = { code: 0 };

test('a replica skips a VMID that another guest has', async () => {
  const lab = await openNextIdLab();
  await lab.add(90_000, 'stranger', { template: false });
  expect(await lab.run()).toMatchObject(ok);
  expect(lab.findVmids(replicas)).toEqual(listRange(90_001, 4));
});

test.each([
  ['enforce=1,upper=10000', 9002],
  ['enforce=1,lower=200000', 990_000],
  ['enforce=1,unique=1', 90_000],
])('with next-id %s, the default replicas start at %i', async (nextId, first) => {
  const lab = await openNextIdLab({ nextId });
  expect(await lab.run()).toMatchObject(ok);
  expect(lab.findVmids(replicas)).toEqual(listRange(first, 4));
  expect(await lab.readWarnings()).toEqual([]);
  expect((await lab.hub('doctor')).stdout).toContain(`range ${first - (first % 1000)}-`);
});

test('replicas fill a small enforced range from its upper end', async () => {
  const lab = await openNextIdLab({ nextId: 'enforce=1,lower=300,upper=320' });
  await lab.delete(309);
  await lab.add(319, 'stranger', { template: false });
  expect(await lab.run()).toMatchObject(ok);
  expect(lab.findVmids(replicas)).toEqual([309, 316, 317, 318]);
});

test('status and doctor name a vmidRange that next-id excludes, until that changes', async () => {
  const policy = { vmidRange: { first: 50_000, last: 50_999 } };
  const lab = await openNextIdLab({ nextId: 'enforce=1,upper=10000', policy });
  await lab.run();
  expect(lab.findVmids(replicas)).toEqual([]);
  const warnings = await lab.readWarnings();
  expect(new Set(warnings.map(({ code }) => code))).toEqual(new Set(['VMID_RANGE_FORBIDDEN']));
  expect(warnings[0]?.summary).toContain('vmidRange');
  expect(await lab.hub('doctor')).toMatchObject({ code: 1, stdout: expect.stringContaining('vmidRange') });

  await lab.setNextId('enforce=1,upper=60000');
  expect(await lab.run()).toMatchObject(ok);
  expect(lab.findVmids(replicas)).toEqual(listRange(50_000, 4));
});

test('thousands of VMIDs that were used before cost few requests', async () => {
  const lab = await openNextIdLab({ nextId: 'enforce=1,unique=1', usedVmids: listRange(90_000, 3000) });
  expect(await lab.countProbes(() => lab.run())).toBeLessThan(100);
  expect(lab.findVmids(replicas)).toHaveLength(4);
});

test('a failed clone, which uses its VMID up, is repeated under another', async () => {
  const lab = await openNextIdLab({ nextId: 'enforce=1,unique=1' });
  const fault = { kind: 'task-fails', type: 'qmclone', message: 'interrupted by signal', times: 1 } as const;
  await lab.control({ do: 'fault-on', id: 'copy', fault });
  await lab.run();
  expect(await lab.run()).toMatchObject(ok);
  expect(lab.findVmids(replicas)).toHaveLength(4);
  expect(await lab.readWarnings()).toEqual([]);
});

test('the placeholder of a killed clone is reported with the command that deletes it', async () => {
  const lab = await openNextIdLab();
  const fault = { kind: 'worker-killed', type: 'qmclone', afterMs: 1, times: 1 } as const;
  await lab.control({ do: 'fault-on', id: 'kill', fault });
  await lab.run();
  const placeholder = lab.guests().find(({ lock }) => lock === 'clone');
  expect(Object.keys(placeholder?.config ?? {}).toSorted()).toEqual(['lock', 'meta']);
  expect(JSON.stringify(await lab.readWarnings())).toContain(`qm destroy ${placeholder?.vmid}`);
});

test.each(['enforce=1,unique=1', 'enforce=1,lower=20000'])(
  'with next-id %s, a deleted original is noticed, and recovered under a new VMID',
  async (nextId) => {
    const lab = await openNextIdLab();
    await lab.run();
    await lab.setNextId(nextId);
    await lab.delete(9000);
    expect(await lab.hub('scan')).toMatchObject(ok);
    expect(await lab.resolve('base-1', 'pve1')).toBeNull();

    const chosen = await lab.hub('template', 'recover', 'base-1', '--vmid=9001', '--yes');
    expect(chosen.code).not.toBe(0);
    const recovery = await lab.hub('template', 'recover', 'base-1', '--yes');
    expect(recovery).toMatchObject(ok);
    const [vmid] = lab.findVmids(/^base-1$/);
    expect(vmid).toBe(nextId.includes('unique') ? 9002 : 20_000);
    expect(recovery.stdout + recovery.stderr).toContain(String(vmid));
    expect(await lab.run()).toMatchObject(ok);
    expect(await lab.resolve('base-1', 'pve1')).toBe(vmid);
    expect(await lab.readWarnings()).toEqual([]);
  },
);

test.each([
  [undefined, { code: 1, stderr: expect.stringContaining('qm destroy 9000') }, [9000]],
  ['enforce=1,unique=1', ok, [9000, 9002]],
])(
  'with next-id %s, a recovery asks to delete a rebuild only if that helps',
  async (nextId, outcome, vmids) => {
    const lab = await openNextIdLab();
    await lab.run();
    await lab.delete(9000);
    await lab.add(9000, 'base-1');
    await lab.advance(3_600_000);
    await lab.run();
    if (nextId) await lab.setNextId(nextId);
    expect(await lab.hub('template', 'recover', 'base-1', '--yes')).toMatchObject(outcome);
    expect(lab.findVmids(/^base-1$/)).toEqual(vmids);
  },
);

test('an answer in unknown words proves no deletion, and is reported as it is', async () => {
  const lab = await openNextIdLab();
  await lab.run();
  await lab.delete(9000);
  const fault = { kind: 'refuse', path: 'nextid', status: 400, reason: 'guest ID 9000 is on hold' } as const;
  await lab.control({ do: 'fault-on', id: 'words', fault });
  await lab.hub('scan');
  expect(await lab.resolve('base-1', 'pve1')).toBe(9000);
  expect(JSON.stringify(await lab.readWarnings())).toContain('guest ID 9000 is on hold');
});

test('a link follows the rules of both clusters, also after a failed transfer', async () => {
  const options = { world: 'link', links: [labToEdge], nextId: 'enforce=1,unique=1,upper=10000' };
  const lab = await openNextIdLab({ ...options, usedVmids: [9001, 9002] });
  const fault = { kind: 'transfer-breaks', at: 'sending', by: 'source-stopped', times: 1 } as const;
  await lab.control({ do: 'fault-on', id: 'transfer', cluster: 'lab', fault });
  await lab.run();
  await lab.run();
  const vmids = lab.findVmids(/^debian/, 'edge');
  expect(vmids).toHaveLength(2);
  expect(Math.min(...vmids)).toBeGreaterThan(9002);
  expect(lab.guests().map(({ vmid }) => vmid)).toEqual([9000]);
});

test('a link goes on to the next block if only Proxmox knows that the first is used up', async () => {
  const options = { world: 'link', links: [labToEdge], nextId: 'enforce=1,unique=1,upper=10000' };
  const lab = await openNextIdLab({ ...options, usedVmids: listRange(9001, 999) });
  await lab.run();
  // A link copy avoids 9000, which the source has. That leaves it for the copy's replica.
  expect(lab.findVmids(/^debian/, 'edge')).toEqual([8000, 9000]);
});

test('a repeated recovery under a new VMID makes no second original, and asks for no deletion', async () => {
  const lab = await openNextIdLab({ nextId: 'enforce=1,unique=1' });
  await lab.run();
  const copies = lab.findVmids(/^base-1.*replica/);
  await lab.delete(9000);
  await lab.add(9100, 'base-1');
  await lab.advance(3_600_000);
  await lab.run();
  const recover = (...flags: string[]) => lab.hub('template', 'recover', 'base-1', '--yes', ...flags);
  const chosen = await recover('--vmid=9100');
  expect(chosen).toMatchObject({ code: 1, stderr: expect.not.stringContaining('qm destroy') });

  const from = lab.guests().find(({ vmid }) => copies.includes(vmid))?.vmid;
  expect(await recover(`--from=${from}`)).toMatchObject(ok);
  const originals = lab.findVmids(/^base-1$/);
  expect(await recover(`--from=${from}`)).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/already\s+has/),
  });
  expect(lab.findVmids(/^base-1$/)).toEqual(originals);
});

test.each([
  [undefined, true],
  [{ vmidRanges: [{ first: 9000, last: 9001 }] }, false],
])('with the trust rule %j, status offers to delete a damaged original first: %s', async (trust, deletes) => {
  const lab = await openNextIdLab({ nextId: 'enforce=1,unique=1' });
  lab.configure({ trust });
  await lab.run();
  await lab.apply({ do: 'remove-volume', storage: 'local-lvm', node: 'pve1', name: 'base-9000-disk-0' });
  await lab.hub('scan');
  const { stdout } = await lab.hub('status');
  expect(stdout).toContain('template recover base-1');
  expect(stdout.includes('qm destroy 9000')).toBe(deletes);
  expect((await lab.hub('template', 'recover', 'base-1', '--yes')).code).toBe(deletes ? 0 : 1);
});

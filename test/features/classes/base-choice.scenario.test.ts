/** Tests which content students get when their class has several registered bases, or has lost theirs. */
import { describe, expect, test } from 'vitest';
import type { WorldCluster } from '../../../src/simulator/world/schema.ts';
import { runHubInProcess } from '../../cli/support.ts';
import { openScenario } from '../../support/environment/scenario.ts';

interface Variant {
  type: 'qemu' | 'lxc';
  storage: 'lvmthin' | 'zfspool' | 'rbd';
}

/** Opens the class Net with three students and the registered base week-1 (410). Each base has its own memory size. */
async function openClass(variant?: Variant) {
  const lab = await openPlainClass(variant);
  await lab.register(410, 'week-1', week1);
  return lab;
}

async function openPlainClass({ type, storage }: Variant = { type: 'qemu', storage: 'lvmthin' }) {
  const change = (cluster: WorldCluster): WorldCluster => ({
    ...cluster,
    guests: [],
    storages: cluster.storages.map((item) =>
      item.id === 'local-lvm' && storage !== 'lvmthin' ? { ...item, type: storage, options: {} } : item,
    ),
  });
  const lab = await openScenario('three-nodes', { change });
  const hub = (line: string) => lab.hub(...line.split(' '));
  const succeed = async (line: string) => {
    const outcome = await hub(line);
    expect(outcome.code, outcome.stdout + outcome.stderr).toBe(0);
    return outcome.stdout;
  };
  const add = (vmid: number, name: string, memory: string) =>
    lab.add(vmid, name, {
      type,
      config: { memory },
      disks: [{ key: type === 'lxc' ? 'rootfs' : 'scsi0', storage: 'local-lvm', size: '2G' }],
    });
  const register = async (vmid: number, name: string, memory: string) => {
    await add(vmid, name, memory);
    await succeed(`class register-template Net ${vmid} --source 300 --replicate`);
  };
  const listStudents = () =>
    lab
      .guests()
      .filter(({ name }) => /^Net-\d$/.test(name ?? ''))
      .toSorted((a, b) => a.vmid - b.vmid);
  const expectRefusal = async (line: string, advice = /week-1\s\(410\).*week-2\s\(4\d\d\).*--base/s) => {
    const before = listStudents();
    const stderr = expect.stringMatching(advice);
    expect(await hub(line)).toMatchObject({ code: 1, stderr });
    expect(listStudents()).toEqual(before);
  };
  await add(300, 'kali', '512');
  await succeed('class create Net --source 300 --students 3');
  const listMemory = () => listStudents().map(({ config }) => config['memory']);
  return { ...lab, hub, succeed, register, expectRefusal, listMemory };
}

const [original, week1, week2, exam] = ['512', '1024', '2048', '4096'];

test.each([
  { type: 'qemu', storage: 'zfspool', vmid: 411 },
  { type: 'qemu', storage: 'rbd', vmid: 405 },
  { type: 'lxc', storage: 'lvmthin', vmid: 405 },
] as const)('new material in $vmid is handed out only on request ($type, $storage)', async (variant) => {
  const lab = await openClass(variant);
  await lab.succeed('class deploy Net');
  await lab.register(variant.vmid, 'week-2', week2);

  await lab.succeed('class reset Net --all --yes');
  await lab.succeed('class reset Net 1 2 3 --yes');
  await lab.succeed('class deploy Net');
  await lab.succeed('class reset Net --teacher --yes');
  expect(await lab.succeed('class reset Net 2 --yes')).toContain('week-1 (410)');
  await lab.succeed('class add-students Net 1');
  expect(lab.listMemory()).toEqual([week1, week1, week1, week1]);

  const reset = `class reset Net --all --base ${variant.vmid}`;
  expect(await lab.hubJson(...reset.split(' '), '--dry-run')).toMatchObject({
    plan: { bases: [{ vmid: variant.vmid, name: 'week-2' }] },
  });
  expect(await lab.hub(reset)).toMatchObject({ code: 2, stdout: expect.stringContaining('week-2') });
  await lab.succeed(`${reset} --yes`);
  await lab.succeed('class add-students Net 1');
  expect(lab.listMemory()).toEqual([week2, week2, week2, week2, week2]);

  await lab.succeed('class add-students Net 1 --base 410');
  expect(lab.listMemory().at(-1)).toBe(week1);
  expect(await lab.succeed('class show Net')).toMatch(
    /Image: week-2 \(4\d\d\).*Student 6 has week-1 \(410\)/s,
  );
  await lab.expectRefusal('class add-students Net 1');
  await lab.expectRefusal('class reset Net 2 --yes');
});

describe('deploying again keeps the base of the failed run', () => {
  const fault = { kind: 'task-fails', type: 'qmclone', message: 'broken' } as const;

  test.each([
    ['a first deployment', 'class deploy Net', [week2, week2, week2]],
    ['a reset', 'class reset Net 2 --yes', [week1, week2, week1]],
  ])('after %s', async (title, command, expected) => {
    const lab = await openClass();
    if (title === 'a reset') await lab.succeed('class deploy Net');
    await lab.register(411, 'week-2', week2);
    if (title !== 'a reset') await lab.expectRefusal(command);
    await lab.control({ do: 'fault-on', fault });
    expect(await lab.hub(`${command} --base 411`)).toMatchObject({ code: 1 });
    await lab.control({ do: 'fault-off' });
    await lab.succeed('class deploy Net');
    expect(lab.listMemory()).toEqual(expected);
  });
});

test('students keep their base after the copies that they came from were deleted', async () => {
  const lab = await openClass();
  await lab.succeed('class deploy Net');
  await lab.set(410, { memory: '1536' });
  await lab.succeed('replicate run');
  await lab.register(411, 'week-2', week2);
  const copies = lab.guests().filter(({ name }) => name === 'week-1-replica');
  expect(copies.map(({ config }) => config['memory'])).toEqual(['1536', '1536']);
  await lab.succeed('class reset Net 2 3 --yes');
  expect(lab.listMemory()).toEqual([week1, '1536', '1536']);
});

test('students do not follow another base that took the VMID of theirs', async () => {
  const lab = await openClass();
  await lab.succeed('class deploy Net');
  await lab.register(411, 'week-2', week2);
  await lab.delete(410);
  await lab.register(410, 'exam', '4096');
  expect(await lab.hub('class add-students Net 1')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('--base'),
  });
});

test('the refusal fits a terminal of 80 columns', async () => {
  const { folder, clock, createClient, ...lab } = await openClass();
  await lab.register(411, 'week-2', week2);
  const options = { folder, clock, createClient, environment: { COLUMNS: '80' } };
  const { stderr } = await lab.drive(runHubInProcess(['class', 'deploy', 'Net'], options));
  expect(stderr).toContain('--base');
  expect(stderr).not.toMatch(/.{81}/);
});

test('a publication needs no choice, and accepts none', async () => {
  const lab = await openClass();
  await lab.succeed('class deploy Net');
  await lab.register(411, 'week-2', week2);
  await lab.succeed('class publish Net --yes');
  expect(await lab.hub('class reset Net --all --yes --base 411')).toMatchObject({ code: 1 });
  await lab.succeed('class reset Net --all --yes');
  expect(lab.listMemory()).toEqual(['512', '512', '512']);
});

describe('if the students’ base is gone', () => {
  const offersExam = /clone:\sexam\s\(41\d\).*--base/s;
  const offersRest = /kept\scopy\sof\sweek-1.*original\skali\s\(300\).*--base/s;

  test.each([
    { type: 'qemu', storage: 'lvmthin' },
    { type: 'lxc', storage: 'zfspool' },
    { type: 'qemu', storage: 'rbd' },
  ] as const)('nobody gets the only other base unasked ($type, $storage)', async (variant) => {
    const lab = await openClass(variant);
    await lab.succeed('class deploy Net');
    await lab.register(411, 'exam', exam);
    // Linked clones prevent the deletion of their base on these storages.
    if (variant.storage === 'lvmthin') await lab.delete(410);
    else await lab.set(410, { template: null });

    await lab.expectRefusal('class add-students Net 1', offersExam);
    await lab.expectRefusal('class reset Net 2 --yes', offersExam);
    await lab.succeed('class deploy Net');
    await lab.succeed('class reset Net --teacher --yes');
    await lab.succeed('class reset Net 2 --yes --base 411');
    expect(lab.listMemory()).toEqual([week1, exam, week1]);
    await lab.expectRefusal('class add-students Net 1', offersExam);

    await lab.expectRefusal('class reset Net --all --yes', offersExam);
    await lab.succeed('class reset Net --all --yes --base 411');
    await lab.succeed('class add-students Net 1');
    expect(lab.listMemory()).toEqual([exam, exam, exam, exam]);
  });

  test.each([false, true])('nobody gets the original unasked (VMID reused: %s)', async (isReused) => {
    const lab = await openClass();
    await lab.succeed('class deploy Net');
    await lab.delete(410);
    if (isReused) await lab.add(410, 'unrelated');
    await lab.expectRefusal('class add-students Net 1', offersRest);
    await lab.expectRefusal('class reset Net 2 --yes', offersRest);
    await lab.succeed('class reset Net 2 --yes --refresh-base');
    expect(lab.listMemory()).toEqual([week1, original, week1]);
  });

  test('nobody gets the base that took its VMID', async () => {
    const lab = await openClass();
    await lab.succeed('class deploy Net');
    await lab.delete(410);
    await lab.register(410, 'exam', exam);
    await lab.expectRefusal('class add-students Net 1', offersExam);
  });

  test('nobody gets a base that took its former name', async () => {
    const lab = await openClass();
    await lab.succeed('class deploy Net');
    await lab.set(410, { name: 'last-week' });
    await lab.register(411, 'week-1', exam);
    await lab.delete(410);
    await lab.add(410, 'unrelated');
    await lab.expectRefusal('class add-students Net 1', /week-1\s\(411\).*--base/s);
  });

  test('a failed run is not finished with another base', async () => {
    const lab = await openClass();
    await lab.control({ do: 'fault-on', fault: { kind: 'task-fails', type: 'qmclone', message: 'broken' } });
    expect(await lab.hub('class deploy Net')).toMatchObject({ code: 1 });
    await lab.control({ do: 'fault-off' });
    await lab.register(411, 'exam', exam);
    await lab.delete(410);
    await lab.expectRefusal('class deploy Net', offersExam);
    await lab.succeed('class deploy Net --base 411');
    expect(lab.listMemory()).toEqual([exam, exam, exam]);
  });

  test.each([410, 411])('a newer base of the same name in %i needs no choice', async (vmid) => {
    const lab = await openClass();
    await lab.succeed('class deploy Net');
    await lab.delete(410);
    await lab.register(vmid, 'week-1', week2);
    await lab.succeed('class add-students Net 1');
    await lab.succeed('class reset Net 2 --yes');
    expect(lab.listMemory()).toEqual([week1, week2, week1, week2]);
  });

  test('a class with a publication needs no choice', async () => {
    const lab = await openClass();
    await lab.succeed('class deploy Net');
    await lab.delete(410);
    await lab.succeed('class publish Net --yes');
    await lab.succeed('class add-students Net 1');
    await lab.succeed('class reset Net 2 --yes');
    expect(lab.listMemory()).toEqual([week1, original, week1, original]);
  });

  test('a base that Template Hub made needs no choice', async () => {
    const lab = await openPlainClass();
    await lab.succeed('class deploy Net');
    const made = lab.guests().filter(({ name }) => name?.includes('base'));
    expect(made).toHaveLength(3);
    for (const { vmid } of made) await lab.delete(vmid);
    // The copies of this base take the VMIDs of the deleted ones.
    await lab.register(410, 'week-1', week1);
    await lab.succeed('class add-students Net 1');
    await lab.succeed('class reset Net 2 --yes');
    expect(lab.listMemory()).toEqual([original, original, original, original]);
  });

  test('a kept copy can be chosen, and is then the class’s image', async () => {
    const lab = await openClass();
    await lab.succeed('class deploy Net');
    await lab.delete(410);
    const copy = lab.guests().find(({ name }) => name === 'week-1-replica');
    await lab.succeed(`class reset Net 1 --yes --base ${copy?.vmid}`);
    await lab.succeed('class add-students Net 1');
    expect(lab.listMemory()).toEqual([week1, week1, week1, week1]);
    expect(await lab.succeed('class show Net')).not.toMatch(/Students? \d|--base/);
  });

  test('a class that was never deployed does not get the original unasked', async () => {
    const lab = await openClass();
    await lab.delete(410);
    await lab.expectRefusal('class add-students Net 1', offersRest);
    expect(await lab.succeed('class show Net')).toMatch(/week-1\s\(410\)\sis\sno\slonger\savailable/);
    await lab.succeed('class deploy Net --base 300');
    expect(lab.listMemory()).toEqual([original, original, original]);
  });
});

test('a base without a standing order is refused with the command that copies it', async () => {
  const lab = await openPlainClass();
  await lab.add(410, 'week-1', { config: { memory: week1 } });
  await lab.succeed('class register-template Net 410 --source 300');
  const { code, stderr } = await lab.hub('class deploy Net');
  expect([code, lab.listMemory()]).toEqual([1, []]);
  await lab.succeed(/template-hub (class register-template .*)/.exec(stderr)?.[1] ?? '');
  await lab.succeed('class deploy Net');
  expect(lab.listMemory()).toEqual([week1, week1, week1]);
});

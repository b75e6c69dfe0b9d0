/** Tests that the problem of a failed copy tells its cause, its node, and what users get. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

type Lab = Awaited<ReturnType<typeof openScenario>>;

const problemsSchema = z.array(z.looseObject({ severity: z.string() }));
const noSpace =
  'lvcreate error: Cannot create new thin volume, free space in thin pool pve/data reached threshold';
const denied = 'Permission check failed (/vms/9000, VM.Clone)';

const failTasks = (type: string, message: string) => ({ kind: 'task-fails', type, message }) as const;

function openLab(families: object[] = []): Promise<Lab> {
  return openScenario('one-template', {
    families,
    change: (cluster) => ({
      ...cluster,
      nodes: cluster.nodes.flatMap((node) =>
        node.name === 'pve2' ? [node, { ...node, name: 'pve3', ip: '10.0.0.13' }] : node,
      ),
    }),
  });
}

async function replicate(lab: Lab) {
  await lab.run();
  const { stdout } = await lab.hub('status', '--json');
  return problemsSchema.parse(JSON.parse(stdout)).filter(({ severity }) => severity !== 'INFO');
}

test.each([
  ['a full source', failTasks('qmclone', noSpace), noSpace, /on pve1.*space/],
  ['an unknown error', failTasks('qmclone', 'bad sector'), 'bad sector', /on pve1/],
  ['a broken migration', failTasks('qmigrate', 'bad cable'), 'bad cable', /from pve1/],
  [
    'a refusal',
    { kind: 'refuse', method: 'POST', path: '/clone', status: 403, reason: denied },
    denied,
    /on pve1.*VM\.Clone/,
  ],
  ['a killed task', { kind: 'worker-killed', type: 'qmigrate' }, 'unexpected status', /pve1/],
] as const)('%s is one problem for both targets', async (_name, fault, error, cause) => {
  const lab = await openLab();
  await lab.apply({ do: 'fault-on', fault });
  const problems = await replicate(lab);
  expect(problems).toMatchObject([{ nodes: ['pve2', 'pve3'], summary: expect.stringMatching(cause) }]);
  expect(problems[0]?.['proxmoxError']).toBe(error);
  expect(problems[0]?.['summary']).toMatch(/cannot clone .*pve2, pve3/);
  expect(await lab.resolve('debian-1.0.0', 'pve2')).toBeNull();
});

test.each([
  ['a new version', { vmid: 9001, name: 'debian-1.1.0' }, {}, false],
  [
    'a version that is not yet the latest',
    { vmid: 9001, name: 'debian-1.1.0' },
    { latestAfterMinutes: 60 },
    true,
  ],
  ['a new version under the same VMID', { vmid: 9000, name: 'debian-1.1.0' }, {}, false],
  ['a rebuild', { vmid: 9000, name: 'debian-1.0.0' }, null, false],
  ['a newer namesake', { vmid: 9001, name: 'debian-1.0.0' }, null, false],
])('the failed copy of %s says what a lookup gets', async (_name, { vmid, name }, family, getsOlder) => {
  const lab = await openLab(family ? [familyOf('debian', family)] : []);
  await lab.run();
  lab.clock.skip(2 * 3_600_000);
  await lab.run();
  await lab.apply({ do: 'fault-on', fault: failTasks('qmclone', noSpace) });
  if (vmid === 9000) await lab.delete(vmid);
  await lab.add(vmid, name);
  const summary = expect.stringMatching(getsOlder ? /older image/ : /cannot clone/);
  expect(await replicate(lab)).toContainEqual(expect.objectContaining({ failedNode: 'pve1', summary }));
  expect((await lab.resolve(family ? 'debian' : name, 'pve2')) !== null).toBe(getsOlder);
});

test('a rebuild whose conversion fails on each target is a failed copy that names them all', async () => {
  const lab = await openLab();
  await lab.run();
  await lab.delete(9000);
  await lab.add(9000, 'debian-1.0.0');
  await lab.apply({ do: 'fault-on', fault: failTasks('qmtemplate', 'bad sector') });
  const summary = expect.stringMatching(/failed on pve2.*failed on pve3.*cannot clone/);
  expect(await replicate(lab)).toMatchObject([{ title: 'Copy failed', summary }]);
  expect(await lab.resolve('debian-1.0.0', 'pve3')).toBeNull();
});

test('a failed update names its node', async () => {
  const lab = await openLab();
  await lab.run();
  await lab.set(9000, { memory: '4096' });
  const fault = { kind: 'refuse', method: 'PUT', path: '/nodes/pve2/', status: 500, reason: 'bad' } as const;
  await lab.apply({ do: 'fault-on', fault });
  const summary = expect.stringMatching(/cannot clone .*pve2/);
  expect(await replicate(lab)).toContainEqual(
    expect.objectContaining({ failedNode: 'pve2', proxmoxError: 'bad', summary }),
  );
  expect(await lab.resolve('debian-1.0.0', 'pve2')).toBeNull();
});

test('a storage that blocks a copy says what users lack', async () => {
  const lab = await openLab();
  await lab.apply({ do: 'fault-on', fault: { kind: 'storage-full', storage: 'local-lvm', node: 'pve2' } });
  expect(await replicate(lab)).toMatchObject([
    { proxmoxError: null, summary: expect.stringMatching(/cannot clone debian.* on pve2/) },
  ]);
});

test('a failed transfer names the cluster that lacks the template', async () => {
  const lab = await openScenario('link', { links: [labToEdge] });
  await lab.apply({ do: 'fault-on', cluster: 'lab', fault: failTasks('qmclone', 'bad sector') });
  const summary = expect.stringMatching(/failed on .*cannot clone .*edge/);
  expect(await replicate(lab)).toContainEqual(
    expect.objectContaining({
      subject: 'link',
      proxmoxError: 'bad sector',
      summary,
      message: expect.stringContaining('edge1'),
    }),
  );
});

import { expect, test } from 'vitest';
import { listRemedyCommands, type Advice, type Remedy } from '../../support/remedies.ts';
import { listAdviceDefects, listMessageDefects } from './advice.ts';
import type { ImageCopy } from './lab.ts';

const copies: ImageCopy[] = [
  { clusterId: 'lab', vmid: 9000, label: 'new', isOriginal: true },
  { clusterId: 'lab', vmid: 100, label: 'new', isOriginal: false },
  { clusterId: 'lab', vmid: 101, label: 'old', isOriginal: false },
  { clusterId: 'lab', vmid: 102, label: 'old', isOriginal: false },
  { clusterId: 'edge', vmid: 100, label: 'other', isOriginal: false },
].map((copy) => ({ ...copy, bytes: 8 * 1024 ** 3 }));

function remedy(...commands: string[]): Remedy {
  const steps = commands.map((command) => ({ command, node: 'pve1', clusterId: null }));
  return { label: 'Do it', caution: null, isDestructive: true, deletesLastCopies: false, steps };
}

function problem(...remedies: Remedy[]): Advice {
  const commands = listRemedyCommands(remedies[0]);
  return { code: 'ORIGINAL_MISSING', summary: 'noble was deleted.', clusterId: 'lab', commands, remedies };
}

const guard = (vmid: number, folder = 'pve1/qemu-server') =>
  `echo '${'a'.repeat(40)}  /etc/pve/nodes/${folder}/${vmid}.conf' | sha1sum -c`;
const destroy = (vmid: number) => `${guard(vmid)} && qm destroy ${vmid}`;
const remove = (vmids: string, cluster = 'lab') =>
  `template-hub replicate remove ${vmids} --cluster ${cluster}`;
const advice = remedy();
const removeLast = {
  ...remedy(remove('101 102')),
  deletesLastCopies: true,
  caution: 'These are the last copies.',
};

test.each<[string, Advice]>([
  ['a summary of 40 words', { ...problem(), summary: 'word '.repeat(40) }],
  ['the removal of one of two copies', problem(remedy(remove('101')))],
  [
    'a rename instead of a deletion',
    problem(remedy('qm set 9000 --name other'), { ...removeLast, steps: remedy(destroy(9000)).steps }),
  ],
  [
    'a removal that may suffice',
    { ...problem(advice, removeLast), code: 'NO_SPACE', summary: '16.0 GiB is missing.' },
  ],
  ['last copies after advice', problem(advice, removeLast)],
  ['last copies after a recovery', problem(remedy('template-hub template recover noble'), removeLast)],
  [
    'a check of the digest',
    problem(remedy(`${guard(100, 'pve1/lxc')} && pct set 100 --protection 0 && pct destroy 100`)),
  ],
  [
    'a check of the lock',
    problem(remedy("qm config 100 | grep -qx 'lock: clone' && qm unlock 100 && qm destroy 100 --purge")),
  ],
])('accepts %s', (_title, good) => {
  expect(listAdviceDefects(good, copies)).toEqual([]);
});

test.each([
  ['0 words', ''],
  ['41 words', 'word '.repeat(41)],
  ['a command', 'Run template-hub scan.'],
  ['a command', 'Repeat it with --force.'],
  ['a request path', 'GET /version failed.'],
  ['a fingerprint', `It presents ${'AB:'.repeat(31)}AB.`],
  ['an ISO timestamp', 'It failed at 2027-01-02T10:00:00Z.'],
])('rejects a summary with %s', (defect, summary) => {
  expect(listAdviceDefects({ ...problem(), summary })).toEqual([expect.stringContaining(`has ${defect}`)]);
});

test.each([
  'qm destroy 100',
  'pct set 100 --protection 0',
  'qm unlock 100 && qm destroy 100',
  `qm set 100 --protection 0 && ${destroy(100)}`,
  `${guard(100)} && qm set 100 --protection 0; qm destroy 100`,
  `${guard(100)} && qm destroy 1000`,
  `${guard(100)} && pct destroy 100`,
  `${guard(100, 'pve2/qemu-server')} && qm destroy 100`,
  "qm config 101 | grep -qx 'lock: clone' && qm destroy 100",
])('rejects the command %s', (command) => {
  expect(listAdviceDefects(problem(advice, remedy(command)))).toEqual([
    expect.stringContaining('another guest'),
  ]);
});

test.each<[string, Advice]>([
  ['how much is missing', { ...problem(), code: 'NO_SPACE' }],
  ['not marked as destructive', problem({ ...remedy(destroy(100)), isDestructive: false })],
  ['deletes the last copy of old', problem(remedy(remove('101'), destroy(102)))],
  ['deletes the last copy of other', problem(advice, remedy(remove('100', 'edge')))],
  ['deletes the last copy of new', problem(remedy('template-hub removal approve 100 9000 --cluster lab'))],
  ['cannot free as much', { ...problem(advice, removeLast), summary: '25.0 GiB is missing.' }],
  ['no caution', problem(advice, { ...removeLast, caution: null })],
  ['the first remedy deletes last copies', problem(removeLast)],
  ['not those of the first remedy', { ...problem(advice, removeLast), commands: [remove('101 102')] }],
  [
    "another pool's template",
    { ...problem(remedy('pveum pool modify ours --vms 500 --allow-move 1')), code: 'SAME_NAME_OTHER_POOL' },
  ],
  ['the intact original', problem(remedy(destroy(9000)), removeLast)],
  ['the intact original', problem(remedy('qm set 9000 --name other'), removeLast)],
])('reports "%s"', (defect, bad) => {
  expect(listAdviceDefects(bad, copies)).toEqual([expect.stringContaining(defect)]);
});

test.each([
  ['noble was deleted.', 0],
  ['Do it. Take care. qm unlock 100', 0],
  ['Do it. qm unlock 100', 1],
  ['Take care. qm unlock 100', 1],
])('the message "%s" has %i defects', (message, count) => {
  const locked = problem({ ...remedy('qm unlock 100'), caution: 'Take care.' });
  expect(listMessageDefects(locked, message)).toHaveLength(count);
});

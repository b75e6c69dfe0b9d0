import { expect, test } from 'vitest';
import { formatStep, introduceCommands, listCommands, locateStep } from '../../src/domain/remedy-commands.ts';
import { cliStep, createRemedy, localStep, mutationStep, shellStep } from '../../src/domain/remedy.ts';

test('one check of the digest guards both unprotecting and deleting', () => {
  const guest = { node: 'pve1', kind: 'LXC', vmid: 100, configDigest: 'abc' } as const;
  expect(formatStep({ kind: 'DESTROY', guest, unprotect: true })).toBe(
    "echo 'abc  /etc/pve/nodes/pve1/lxc/100.conf' | sha1sum -c && pct set 100 --protection 0 && pct destroy 100",
  );
});

test('arguments are quoted, and options without a value are omitted', () => {
  expect(formatStep(mutationStep('recoverTemplate', { clusterId: 'lab', name: 'a; b', from: 100 }))).toBe(
    "template-hub template recover 'a; b' --cluster lab --from 100",
  );
});

test('the commands are those of the first remedy, marked with their hosts', () => {
  const steps = [
    cliStep('scan'),
    localStep('doctor'),
    shellStep('pve1', 'qm list'),
    { ...shellStep(null, 'pvecm status'), clusterId: 'edge' },
  ];
  expect(steps.map((step) => locateStep(step).host)).toEqual(['CLIENT', 'SERVER', 'PROXMOX', 'PROXMOX']);
  expect(
    listCommands({ remedies: [createRemedy('A', ...steps), createRemedy('B', cliStep('init'))] }),
  ).toEqual([
    'template-hub scan',
    'template-hub doctor',
    'qm list # as root on pve1',
    'pvecm status # as root on any node of cluster edge',
  ]);
});

test.each([
  ['It is full.', 'Free it', ['Remedy: Free it.', 'Caution: Final.']],
  ['It is full.', 'Free it.', ['Remedy: Free it.', 'Caution: Final.']],
  ['It is full. Free it.', 'Free it', ['Caution: Final.']],
])('after %j, the label %j is given once', (statement, label, sentences) => {
  expect(introduceCommands(statement, { label, caution: 'Final.' })).toEqual(sentences);
});

import { describe, expect, test } from 'vitest';
import { executeCase, listCases, nameCase, type Case } from './cases.ts';

const cases = await listCases('update');

describe('the sweep of an update in place', () => {
  test('finds the write by recording', () => {
    expect(cases.map(nameCase)).toContainEqual(expect.stringMatching(/^UPDATE\.\w+ PUT .* lost lasting$/));
  });

  test.each(cases.map((item) => [nameCase(item), item] as const))('survives %s', async (_name, item) => {
    expect(await executeCase(item)).toEqual({ findings: {}, remedies: [] });
  });
});

describe('the sweep of a replica', () => {
  // Naming the cases saves the recording, which costs more than they do.
  const operation = 'replica-zfs';
  const clone = {
    phase: 'REPLICA.CLONING',
    request: 'POST /nodes/pve1/qemu/9000/clone',
    task: { type: 'qmclone', ms: 360 },
  };
  const samples: Case[] = [
    { operation, phase: 'REPLICA.PLANNED', action: 'source-becomes-vm' },
    { operation, phase: 'REPLICA.CLONING', action: 'source-becomes-template' },
    { operation, phase: 'REPLICA.CLONING', action: 'edit-source' },
    { operation, phase: 'REPLICA.CLONING', action: 'replace-ours' },
    { operation, fault: { point: clone, kind: 'task-hangs', isLasting: false } },
  ];

  test.each(samples.map((item) => [nameCase(item), item] as const))('survives %s', async (_name, item) => {
    expect(await executeCase(item)).toEqual({ findings: {}, remedies: [] });
  });
});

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

test("cancelling stops a hung deletion, which holds its storage's lock", async () => {
  const migration = { phase: 'REPLICA.MIGRATING', request: 'POST /nodes/pve1/qemu/{vmid}/migrate' };
  const deletion = {
    phase: 'REPLICA.ROLLING_BACK',
    request: 'DELETE /nodes/pve1/qemu/{vmid}',
    task: { type: 'qmdestroy', ms: 200 },
  };
  const { findings } = await executeCase({
    operation: 'replica-lvmthin',
    provocation: { point: migration, kind: '403', isLasting: true },
    fault: { point: deletion, kind: 'task-hangs', isLasting: false },
  });
  expect(findings).toEqual({});
});

test("a VM that replaces a student's just before it is recorded does not become the student's", async () => {
  const item = { operation: 'class', phase: 'CLASS_STUDENT.REGISTERING', action: 'replace-ours' } as const;
  expect(await executeCase(item)).toEqual({ findings: {}, remedies: [] });
});

test('a second rebuild during a removal does not cost the previous image', async () => {
  const item = { operation: 'removal', phase: 'REMOVE.PLANNED', action: 'source-becomes-template' } as const;
  expect(await executeCase(item)).toEqual({ findings: {}, remedies: [] });
});

test('a copy that a scan has recorded is no longer offered after its rollback', async () => {
  const point = { phase: 'REPLICA.CONVERTING', request: 'completion' };
  const fault = { point, kind: 'throw', isLasting: true } as const;
  expect(await executeCase({ operation: 'replica-shared', fault })).toEqual({ findings: {}, remedies: [] });
});

test('a transfer says that it waits for a hung deletion in the target cluster', async () => {
  const conversion = {
    phase: 'TRANSFER.CONVERTING',
    request: 'POST /nodes/edge1/qemu/{vmid}/template',
    task: { type: 'qmtemplate', ms: 40 },
  };
  const deletion = {
    phase: 'TRANSFER.ROLLING_BACK',
    request: 'DELETE /nodes/edge1/qemu/{vmid}',
    task: { type: 'qmdestroy', ms: 200 },
  };
  const { findings } = await executeCase({
    operation: 'link',
    provocation: { point: conversion, kind: 'task-midway', isLasting: true },
    fault: { point: deletion, kind: 'task-hangs', isLasting: false },
  });
  expect(findings).toEqual({});
});

test.each(['CLONING', 'REGISTERING'])(
  'a guest that takes the VMID of a recovery in %s is left alone',
  async (phase) => {
    const item = { operation: 'recover', phase: `RECOVER.${phase}`, action: 'replace-ours' } as const;
    expect(await executeCase(item)).toEqual({ findings: {}, remedies: [] });
  },
);

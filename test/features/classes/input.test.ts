import { expect, it } from 'vitest';
import {
  addStudentsSchema,
  attachMachineSchema,
  createClassSchema,
  deleteClassSchema,
  deployClassSchema,
  registerClassTemplateSchema,
  resetStudentsSchema,
  updateClassSchema,
} from '../../../src/features/classes/input.ts';

const baseInput = { classId: 1, trigger: 'MUTATION' } as const;

it.each([
  [
    'createClass',
    createClassSchema,
    { name: 'Linux', clusterId: 'lab', sourceVmid: 100 },
    {
      nodes: [],
      tags: [],
      teacherMachine: true,
      start: false,
      allowFullClones: false,
    },
  ],
  ['deployClass', deployClassSchema, baseInput, { dryRun: false, teacherOnly: false }],
  ['addStudents', addStudentsSchema, { ...baseInput, count: 1 }, { dryRun: false }],
  [
    'resetStudents',
    resetStudentsSchema,
    { ...baseInput, numbers: [1] },
    { dryRun: false, refreshBase: false, all: false, teacher: false, mustConfirm: false },
  ],
  ['deleteClass', deleteClassSchema, baseInput, { dryRun: false }],
  [
    'registerClassTemplate',
    registerClassTemplateSchema,
    { classId: 1, clusterId: 'lab', vmid: 300, sourceVmid: 100, node: 'pve1' },
    { writeMarker: false, dryRun: false, replicate: false, trigger: 'MUTATION' },
  ],
  ['attachMachine', attachMachineSchema, { classId: 1, vmid: 300 }, { role: 'STUDENT' }],
])('the input schema of %s fills in default values for omitted fields', (_title, schema, input, defaults) => {
  expect(schema.parse(input)).toEqual({ ...input, ...defaults });
});

const newClass = { name: 'Linux', clusterId: 'lab', sourceVmid: 100 };

it.each([
  ['pool', 'labs/2026.a_b-c', true],
  ['pool', 'labs" is not ready', false],
  ['pool', 'labs\npveum', false],
  ['storage', 'local-lvm', true],
  ['storage', 'local; id', false],
  ['name', 'Übung 1: "Shell" 🎓', true],
  ['name', 'Linux\nRun on a Proxmox node:', false],
  ['name', 'Linux\u2028pveum', false],
  ['teacher', 'Ada\u001B[8m', false],
])('a new class with the %s %j is valid: %s', (field, value, isValid) => {
  expect(createClassSchema.safeParse({ ...newClass, [field]: value }).success).toBe(isValid);
});

it.each(['name', 'teacher'])('a changed %s stays on one line, also in a terminal that wraps it', (field) => {
  const update = (text: string) => updateClassSchema.safeParse({ classId: 1, [field]: text }).data;
  expect(update('a\nb')).toBeUndefined();
  expect(update(`a${' \u00A0'.repeat(40)}b`)).toMatchObject({ [field]: 'a b' });
});

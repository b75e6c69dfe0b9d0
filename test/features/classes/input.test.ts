import { expect, it } from 'vitest';
import {
  addStudentsSchema,
  attachMachineSchema,
  createClassSchema,
  deleteClassSchema,
  deployClassSchema,
  registerClassTemplateSchema,
  resetStudentSchema,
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
    'resetStudent',
    resetStudentSchema,
    { ...baseInput, numbers: [1] },
    { dryRun: false, refreshBase: false, all: false, teacher: false, mustConfirm: false },
  ],
  ['deleteClass', deleteClassSchema, baseInput, { dryRun: false }],
  [
    'registerClassTemplate',
    registerClassTemplateSchema,
    { classId: 1, clusterId: 'lab', vmid: 300, sourceVmid: 100, node: 'pve1' },
    { writeMarker: false, dryRun: false },
  ],
  ['attachMachine', attachMachineSchema, { classId: 1, vmid: 300 }, { role: 'STUDENT' }],
])('the input schema of %s fills in default values for omitted fields', (_title, schema, input, defaults) => {
  expect(schema.parse(input)).toEqual({ ...input, ...defaults });
});

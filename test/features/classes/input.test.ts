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
    'a new class',
    createClassSchema,
    { name: 'Linux', clusterId: 'lab', sourceVmid: 100 },
    {
      nodes: [],
      tags: [],
      namePattern: '<class>-<n>',
      students: 30,
      teacherMachine: true,
      start: false,
      allowFullClones: false,
    },
  ],
  ['a deployment', deployClassSchema, baseInput, { dryRun: false }],
  ['more students', addStudentsSchema, { ...baseInput, count: 1 }, { dryRun: false }],
  ['a reset', resetStudentSchema, { ...baseInput, numbers: [1] }, { dryRun: false, refreshBase: false }],
  ['a deletion', deleteClassSchema, baseInput, { dryRun: false }],
  [
    'a registration',
    registerClassTemplateSchema,
    { classId: 1, clusterId: 'lab', vmid: 300, sourceVmid: 100, node: 'pve1' },
    { writeMarker: false, dryRun: false },
  ],
  ['a machine that is attached', attachMachineSchema, { classId: 1, vmid: 300 }, { role: 'STUDENT' }],
])('%s has what is not said by default', (_what, schema, input, defaults) => {
  expect(schema.parse(input)).toEqual({ ...input, ...defaults });
});

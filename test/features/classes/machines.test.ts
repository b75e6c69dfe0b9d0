import { expect, it } from 'vitest';
import { hasTeacher, listStudents } from '../../../src/features/classes/machines.ts';
import type { MachineRow } from '../../../src/features/classes/model.ts';

const student: MachineRow = {
  id: 1,
  classId: 5,
  clusterId: 'lab',
  role: 'STUDENT',
  number: 3,
  vmid: 300,
  node: 'pve1',
  name: 'linux-3',
  state: 'PRESENT',
  baseVmid: 200,
  madeHere: true,
  assignedTo: null,
  assignedAt: null,
  generation: 0,
  macAddress: null,
  legacy: null,
  createdAt: new Date(0),
  updatedAt: new Date(0),
};

it.each<[string, Partial<MachineRow>, object | undefined]>([
  ['is one', {}, { number: 3, vmid: 300, node: 'pve1', name: 'linux-3', baseVmid: 200, madeHere: true }],
  ['without a name is called by its id', { name: null }, { name: '300' }],
  ['of which no base is known may hang on any', { baseVmid: null }, { baseVmid: undefined }],
  ['that nobody has seen since it was imported is there', { state: 'IMPORTED' }, { number: 3 }],
  ['that is to be made is not there', { state: 'PLANNED' }, undefined],
  ['that is gone is not there', { state: 'MISSING' }, undefined],
  ['without an id is not there', { vmid: null }, undefined],
  ['without a node is not there', { node: null }, undefined],
  ['without a number is none', { number: null }, undefined],
  ['that is the teacher’s is none', { role: 'TEACHER' }, undefined],
])('a student’s machine %s', (_what, change, expected) => {
  const [found] = listStudents([{ ...student, ...change }]);
  if (expected === undefined) expect(found).toBeUndefined();
  else expect(found).toMatchObject(expected);
});

it('a teacher’s machine is there unless it is gone or still to be made', () => {
  const teacher: MachineRow = { ...student, role: 'TEACHER', number: null };
  expect(hasTeacher([student, teacher])).toBe(true);
  expect(hasTeacher([student])).toBe(false);
  expect(
    hasTeacher([
      { ...teacher, state: 'MISSING' },
      { ...teacher, vmid: null },
    ]),
  ).toBe(false);
});

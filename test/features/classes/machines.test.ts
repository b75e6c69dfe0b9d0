import { expect, it } from 'vitest';
import { findTeacher, listStudents } from '../../../src/features/classes/machines.ts';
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
  image: null,
  plannedImage: null,
  managed: true,
  assignedTo: null,
  proxmoxUser: null,
  assignedAt: null,
  generation: 0,
  reservedVmid: null,
  savedIdentity: null,
  macAddress: null,
  legacy: null,
  createdAt: new Date(0),
  updatedAt: new Date(0),
};

it.each<[string, Partial<MachineRow>, object | undefined]>([
  [
    'includes a present student VM',
    {},
    { number: 3, vmid: 300, node: 'pve1', name: 'linux-3', baseVmid: 200, managed: true },
  ],
  ['uses the VMID if the VM has no name', { name: null }, { name: '300' }],
  ['includes a VM whose base is unknown', { baseVmid: null }, { baseVmid: undefined }],
  ['includes an imported VM that has not been scanned', { state: 'IMPORTED' }, { number: 3 }],
  ['omits a planned VM', { state: 'PLANNED' }, undefined],
  ['omits a missing VM', { state: 'MISSING' }, undefined],
  ['omits a VM without a VMID', { vmid: null }, undefined],
  ['omits a VM without a node', { node: null }, undefined],
  ['omits a VM without a student number', { number: null }, undefined],
  ['omits the teacher VM', { role: 'TEACHER' }, undefined],
])('listStudents %s', (_title, change, expected) => {
  const [found] = listStudents([{ ...student, ...change }]);
  if (expected === undefined) expect(found).toBeUndefined();
  else expect(found).toMatchObject(expected);
});

it('findTeacher ignores teacher VMs that are missing or not yet created', () => {
  const teacher: MachineRow = { ...student, role: 'TEACHER', number: null };
  expect(findTeacher([student, teacher])).toMatchObject({ vmid: teacher.vmid });
  expect(findTeacher([student])).toBeUndefined();
  expect(
    findTeacher([
      { ...teacher, state: 'MISSING' },
      { ...teacher, vmid: null },
    ]),
  ).toBeUndefined();
});

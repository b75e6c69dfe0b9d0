import { expect, test } from 'vitest';
import { defaultTeacherLimits } from '../../../src/domain/teacher-limits.ts';
import { choosePlace, countVms } from '../../../src/features/classes/limits.ts';

const listed = { pools: ['a', 'b'], storages: ['x', 'y'], maxVms: 5 };

test.each([
  [defaultTeacherLimits, {}, {}],
  [defaultTeacherLimits, { storage: 'any' }, { storage: 'any' }],
  [listed, {}, { pool: 'a', storage: 'x' }],
  [listed, { pool: 'b', storage: 'y' }, { pool: 'b', storage: 'y' }],
])('with %j, the request %j gets %j', (limits, request, place) =>
  expect(choosePlace(limits, request)).toEqual(place),
);

test.each([
  [defaultTeacherLimits, 'pool'],
  [listed, 'pool'],
  [listed, 'storage'],
])('with %j, another %s is refused', (limits, field) => {
  expect(() => choosePlace(limits, { [field]: 'other' })).toThrow(
    expect.objectContaining({ code: 'TEACHER_LIMIT', field: [field] }),
  );
});

const student = (number: number) => ({ role: 'STUDENT', number }) as const;
const teacher = { role: 'TEACHER', number: null } as const;

test.each([
  ['a draft', { students: 3 }, [], 3],
  ['a class without students', { students: 0 }, [teacher], 1],
  ['a deployed class', { students: 2 }, [teacher, student(1), student(2)], 2],
  ['removed students', { students: 3, removedStudents: [2, 9], teacherMachine: false }, [student(1)], 2],
  [
    'guests beyond the settings',
    { students: 1, teacherMachine: false },
    [teacher, student(1), student(2)],
    2,
  ],
])('countVms counts %s', (_name, settings, machines, count) => {
  expect(countVms({ settings: JSON.stringify(settings), machines })).toBe(count);
});

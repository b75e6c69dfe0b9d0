import { afterAll, beforeAll, expect, it } from 'vitest';
import { isSameGuest } from '../../../src/features/classes/machines.ts';
import type { Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { connectToStudent } from './support/connect-to-student.ts';

let store: Store;
let remove: () => Promise<void>;
beforeAll(async () => {
  ({ store, remove } = await openTemporaryStore());
});
afterAll(() => remove());

const classId = 5;
const vmid = 200;

it.each([
  ['was found here and has its name', { madeHere: false }, { name: 'linux-1' }, true],
  ['was found here and has another name', { madeHere: false }, { name: 'web' }, false],
  ['was made here and says so', { madeHere: true }, { name: 'linux-1', markedClass: classId }, true],
  ['was made here, and says nothing', { madeHere: true }, { name: 'linux-1' }, false],
  ['was made here, and is of another class', { madeHere: true }, { name: 'linux-1', markedClass: 6 }, false],
])('a machine that %s', async (_what, { madeHere }, guest, expected) => {
  const machine = { classId, vmid, name: 'linux-1', madeHere };
  expect(await isSameGuest(store.prisma, connectToStudent(guest), machine)).toBe(expected);
});

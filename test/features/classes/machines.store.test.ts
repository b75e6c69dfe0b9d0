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
  ['accepts an unmanaged VM with the recorded name', { managed: false }, { name: 'linux-1' }, true],
  ['rejects an unmanaged VM with another name', { managed: false }, { name: 'web' }, false],
  [
    'accepts a managed VM with its class marker',
    { managed: true },
    { name: 'linux-1', markedClass: classId },
    true,
  ],
  ['rejects a managed VM without a marker', { managed: true }, { name: 'linux-1' }, false],
  [
    'rejects a managed VM with the marker of another class',
    { managed: true },
    { name: 'linux-1', markedClass: 6 },
    false,
  ],
])('isSameGuest %s', async (_title, { managed }, guest, expected) => {
  const machine = { classId, vmid, name: 'linux-1', managed };
  expect(await isSameGuest(store.prisma, connectToStudent(guest), machine)).toBe(expected);
});

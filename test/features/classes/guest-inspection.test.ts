import { expect, it } from 'vitest';
import { inspectClassGuest } from '../../../src/features/classes/guest-inspection.ts';
import { createTestClient } from '../../proxmox/support/recorded.ts';
import { connectToStudent } from './support/connect-to-student.ts';

const target = { vmid: 200, owner: { id: 5, markerKey: 'ours' } };

it('inspectClassGuest returns UNSEEN for a guest that cannot be read', async () => {
  const inspect = (status: number) =>
    inspectClassGuest(createTestClient(async () => ({ status, reason: 'no', body: '' })).client, target);
  expect(await inspect(595)).toEqual({ status: 'UNSEEN' });
  expect(await inspect(403)).toMatchObject({ status: 'UNSEEN', blocker: { code: 'FORBIDDEN' } });
  await expect(inspect(401)).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
});

it.each([
  ['a student VM with the marker of its class as managed', { markedClass: 5 }, 'OURS'],
  ['a student VM with the key of its class as managed', { markedClass: 5, classKey: 'ours' }, 'OURS'],
  [
    'a student VM of a lost class with the same ID as unmanaged',
    { markedClass: 5, classKey: 'lost' },
    'OTHER',
  ],
  ['a student VM with the marker of another class as unmanaged', { markedClass: 6 }, 'OTHER'],
  ['a student VM that was converted to a template as unmanaged', { markedClass: 5, template: 1 }, 'OTHER'],
])('inspectClassGuest treats %s', async (_title, guest, status) => {
  expect(await inspectClassGuest(connectToStudent(guest), target)).toMatchObject({ status, node: 'pve1' });
});

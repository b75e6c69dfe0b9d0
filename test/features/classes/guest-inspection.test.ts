import { expect, it } from 'vitest';
import { inspectClassGuest } from '../../../src/features/classes/guest-inspection.ts';
import { createTestClient } from '../../proxmox/support/recorded.ts';
import { connectToStudent } from './support/connect-to-student.ts';

const target = { vmid: 200, classId: 5 };

it('a guest that cannot be seen is neither ours nor gone, and what is missing is told', async () => {
  const look = (status: number) =>
    inspectClassGuest(createTestClient(async () => ({ status, reason: 'no', body: '' })).client, target);
  expect(await look(595)).toEqual({ status: 'UNSEEN' });
  expect(await look(403)).toMatchObject({ status: 'UNSEEN', blocker: { code: 'FORBIDDEN' } });
  await expect(look(401)).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
});

it.each([
  ['with the marker of its class is ours', { markedClass: 5 }, 'OURS'],
  ['with that of another class is not', { markedClass: 6 }, 'OTHER'],
  ['that somebody made a template of is theirs', { markedClass: 5, template: 1 }, 'OTHER'],
])('a student’s machine %s', async (_what, guest, status) => {
  expect(await inspectClassGuest(connectToStudent(guest), target)).toMatchObject({ status, node: 'pve1' });
});

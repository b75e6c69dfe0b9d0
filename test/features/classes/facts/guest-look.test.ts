import { expect, it } from 'vitest';
import { lookAtGuest } from '../../../../src/features/classes/facts/guest-look.ts';
import { clientOn } from '../../../proxmox/recorded.ts';
import { connectToStudent } from '../support/connect-to-student.ts';

const wanted = { vmid: 200, classId: 5 };

it('a guest that cannot be seen is neither ours nor gone, and what is missing is told', async () => {
  const look = (status: number) =>
    lookAtGuest(clientOn(async () => ({ status, reason: 'no', body: '' })).client, wanted);
  expect(await look(595)).toEqual({ sight: 'UNSEEN' });
  expect(await look(403)).toMatchObject({ sight: 'UNSEEN', obstacle: { code: 'FORBIDDEN' } });
  await expect(look(401)).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
});

it.each([
  ['with the marker of its class is ours', { markedClass: 5 }, 'OURS'],
  ['with that of another class is not', { markedClass: 6 }, 'OTHER'],
  ['that somebody made a template of is theirs', { markedClass: 5, template: 1 }, 'OTHER'],
])('a student’s machine %s', async (_what, guest, sight) => {
  expect(await lookAtGuest(connectToStudent(guest), wanted)).toMatchObject({ sight, node: 'pve1' });
});

import { expect, test } from 'vitest';
import { checkLeftoverGuests } from '../../../../src/features/doctor/checks/leftover-guests.ts';

const guest = {
  vmid: 10_002,
  name: 'Rust-1',
  node: 'pve2',
  state: 'PENDING_REMOVAL',
  classId: 1,
  number: 1,
  reasonCode: null,
  reason: null,
};

test('doctor reports a guest that is pending removal, including the class, the reason and a retry command', () => {
  const held = { ...guest, reasonCode: 'LOCKED', reason: 'It is locked (backup).' };
  expect(checkLeftoverGuests('lab', [held, { ...guest, number: null }])).toEqual([
    {
      level: 'warn',
      subject: 'leftovers',
      message:
        '10002 Rust-1 on pve2 (student 1 of class 1) is pending removal: LOCKED: It is locked (backup).',
      commands: ['hub replicate run --cluster lab'],
    },
    {
      level: 'warn',
      subject: 'leftovers',
      message: '10002 Rust-1 on pve2 (class 1) is pending removal: in progress',
      commands: ['hub replicate run --cluster lab'],
    },
  ]);
});

test('doctor reports an unknown guest without suggesting a removal command', () => {
  const unknown = { ...guest, state: 'UNKNOWN', classId: null, reason: 'Attach it, or remove it by hand.' };
  expect(checkLeftoverGuests('lab', [unknown])).toEqual([
    {
      level: 'warn',
      subject: 'leftovers',
      message: '10002 Rust-1 on pve2: Attach it, or remove it by hand.',
    },
  ]);
});

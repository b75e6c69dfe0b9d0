import { expect, it } from 'vitest';
import {
  decideUntrackedGuestAction,
  type UntrackedGuest,
} from '../../../src/features/classes/untracked-guests.ts';

const marker = { kind: 'student', vmid: 101, source: 100, generation: '0'.repeat(16), token: 't' } as const;
const step = { kind: 'CLASS_STUDENT', phase: 'DONE', name: 'x-1', classId: 5 } as const;
const found = { id: 5, state: 'READY' } as const;
const slot = { vmid: null, state: 'PLANNED' } as const;

it.each<[string, string, Partial<UntrackedGuest>]>([
  ['ADOPT', 'the guest is a student VM that is missing from its class', {}],
  [
    'ADOPT',
    'the guest is a teacher VM that is missing from its class',
    { step: { ...step, kind: 'CLASS_TEACHER' } },
  ],
  ['ADOPT', 'the assigned VM is missing', { slot: { vmid: 102, state: 'MISSING' } }],
  ['REAPPEARED', 'another VM replaced the guest', { slot: { vmid: 102, state: 'PRESENT' } }],
  [
    'REAPPEARED',
    'another VM replaced a teacher VM',
    { step: { ...step, kind: 'CLASS_TEACHER' }, slot: { vmid: 102, state: 'PRESENT' } },
  ],
  ['REMOVE', 'the teacher VM is incomplete', { step: { ...step, kind: 'CLASS_TEACHER', phase: 'FAILED' } }],
  ['REAPPEARED', 'the class has no row for the guest', { slot: undefined }],
  ['REMOVE', 'the creation step failed', { step: { ...step, phase: 'FAILED' } }],
  ['REAPPEARED', 'the class is deleted', { found: { id: 5, state: 'DELETED' } }],
  ['REAPPEARED', 'the class is being deleted', { found: { id: 5, state: 'DELETING' } }],
  ['REAPPEARED', 'the guest is a finished base', { step: { ...step, kind: 'CLASS_BASE' } }],
  ['REMOVE', 'the guest is an incomplete base', { step: { ...step, kind: 'CLASS_BASE', phase: 'FAILED' } }],
  ['REAPPEARED', 'the guest was removed earlier', { removed: true, slot: { vmid: 102, state: 'PRESENT' } }],
  [
    'REAPPEARED',
    'the guest was removed with its class',
    { removed: true, found: { id: 5, state: 'DELETED' } },
  ],
  ['ADOPT', 'the guest was removed but its class still needs the VM', { removed: true }],
  [
    'REMOVE',
    'the guest is an incomplete copy of a base',
    {
      marker: { ...marker, kind: 'class-base', token: 'base-copy-t' },
      step: { ...step, kind: 'REPLICA', phase: 'FAILED' },
    },
  ],
  ['REPORT', 'no known step created the guest', { step: undefined }],
  ['REPORT', 'the class is unknown', { found: undefined }],
  ['REPORT', 'the guest was not created for a class', { step: { ...step, kind: 'REPLICA' } }],
])('decideUntrackedGuestAction returns %s if %s', (decision, _, more) => {
  expect(decideUntrackedGuestAction({ marker, step, found, slot, ...more })).toBe(decision);
});

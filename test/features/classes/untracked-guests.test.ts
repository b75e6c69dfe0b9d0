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
  ['ADOPT', 'the machine that its class lacks', {}],
  ['ADOPT', 'a teacher’s', { step: { ...step, kind: 'CLASS_TEACHER' } }],
  ['ADOPT', 'in place of one that is gone', { slot: { vmid: 102, state: 'MISSING' } }],
  ['REMOVE', 'another has its place', { slot: { vmid: 102, state: 'PRESENT' } }],
  ['REMOVE', 'it has no place', { slot: undefined }],
  ['REMOVE', 'it was never finished', { step: { ...step, phase: 'FAILED' } }],
  ['REMOVE', 'its class is deleted', { found: { id: 5, state: 'DELETED' } }],
  ['REMOVE', 'its class is being deleted', { found: { id: 5, state: 'DELETING' } }],
  ['REMOVE', 'a base', { step: { ...step, kind: 'CLASS_BASE' } }],
  ['RETURNED', 'it was removed', { removed: true, slot: { vmid: 102, state: 'PRESENT' } }],
  ['RETURNED', 'it was removed with its class', { removed: true, found: { id: 5, state: 'DELETED' } }],
  ['ADOPT', 'it was removed, and its class lacks it', { removed: true }],
  ['REPORT', 'nobody here made it', { step: undefined }],
  ['REPORT', 'its class is not known', { found: undefined }],
  ['REPORT', 'it was made for no class', { step: { ...step, kind: 'REPLICA' } }],
])('%s: %s', (verdict, _, more) => {
  expect(decideUntrackedGuestAction({ marker, step, found, slot, ...more })).toBe(verdict);
});

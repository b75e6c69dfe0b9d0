import { expect, it } from 'vitest';
import { judgeFound, type FoundGuest } from '../../../../src/features/classes/leaving/judge-found.ts';

const marker = { kind: 'student', vmid: 101, source: 100, generation: '0'.repeat(16), token: 't' } as const;
const step = { kind: 'CLASS_STUDENT', phase: 'DONE', name: 'x-1', classId: 5 } as const;
const found = { id: 5, state: 'READY' } as const;
const slot = { vmid: null, state: 'PLANNED' } as const;

it.each<[string, string, Partial<FoundGuest>]>([
  ['ADOPT', 'the machine that its class lacks', {}],
  ['ADOPT', 'a teacher’s', { step: { ...step, kind: 'CLASS_TEACHER' } }],
  ['ADOPT', 'in place of one that is gone', { slot: { vmid: 102, state: 'MISSING' } }],
  ['LEAVE', 'another has its place', { slot: { vmid: 102, state: 'PRESENT' } }],
  ['LEAVE', 'it has no place', { slot: undefined }],
  ['LEAVE', 'it was never finished', { step: { ...step, phase: 'FAILED' } }],
  ['LEAVE', 'its class is deleted', { found: { id: 5, state: 'DELETED' } }],
  ['LEAVE', 'its class is being deleted', { found: { id: 5, state: 'DELETING' } }],
  ['LEAVE', 'a base', { step: { ...step, kind: 'CLASS_BASE' } }],
  ['RETURNED', 'it was removed', { removed: true, slot: { vmid: 102, state: 'PRESENT' } }],
  ['RETURNED', 'it was removed with its class', { removed: true, found: { id: 5, state: 'DELETED' } }],
  ['ADOPT', 'it was removed, and its class lacks it', { removed: true }],
  ['TELL', 'nobody here made it', { step: undefined }],
  ['TELL', 'its class is not known', { found: undefined }],
  ['TELL', 'it was made for no class', { step: { ...step, kind: 'REPLICA' } }],
])('%s: %s', (verdict, _, more) => {
  expect(judgeFound({ marker, step, found, slot, ...more })).toBe(verdict);
});

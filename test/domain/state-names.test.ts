import { expect, it } from 'vitest';
import { nameRefusal, nameState, nameTemplateState, nameVmState } from '../../src/domain/state-names.ts';

it('a code without a name of its own is spelled out', () => {
  expect(nameState('PENDING_APPROVAL')).toBe('Pending approval');
});

it('a copy that exists is synced, whereas a VM is created', () => {
  expect([nameState('PRESENT'), nameVmState('PRESENT')]).toEqual(['Synced', 'Created']);
});

it('a template that no longer exists is deleted, whereas a copy that a node lacks is missing', () => {
  expect([nameTemplateState('MISSING'), nameState('MISSING')]).toEqual(['Deleted', 'Missing']);
});

it('only a cluster that answers has refused', () => {
  const codes = ['UNAUTHENTICATED', 'TLS_UNTRUSTED', 'UNREACHABLE', 'TIMEOUT', null];
  expect(codes.filter((code) => nameRefusal(code))).toEqual(['UNAUTHENTICATED', 'TLS_UNTRUSTED']);
});

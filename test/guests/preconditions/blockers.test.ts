import { describe, expect, it } from 'vitest';
import { findPrivilegeBlocker } from '../../../src/guests/preconditions/blockers.ts';

const allocate = { 'VM.Allocate': true };
const nothing = { pool: undefined, vmidRange: undefined };
const inPool = { ...nothing, pool: 'copies' };

describe('the privilege check', () => {
  it.each([
    ['with VM.Allocate on /vms', { '/vms': allocate }, nothing],
    ['with VM.Allocate on the policy pool', { '/pool/copies': allocate }, inPool],
    [
      'with VM.Allocate on a VMID in the replica range',
      { '/vms/400': allocate, '/vms/500': allocate },
      { ...nothing, vmidRange: { first: 500, last: 510 } },
    ],
    [
      'with VM.Allocate on the last VMID in the range',
      { '/vms/510': allocate },
      { ...nothing, vmidRange: { first: 500, last: 510 } },
    ],
    ['whose privileges cannot be read', undefined, nothing],
  ])('allows guest creation by an account %s', (_title, permissions, policy) => {
    expect(findPrivilegeBlocker({ permissions, isRoot: false }, policy)).toBeUndefined();
  });

  it('allows guest creation by root', () => {
    expect(findPrivilegeBlocker({ permissions: {}, isRoot: true }, nothing)).toBeUndefined();
  });
});

describe('the privilege check', () => {
  it.each([
    ['without privileges', {}, nothing, /missing on \/vms\. .* change the policy to use a pool/],
    ['with unrelated privileges', { '/vms': { 'VM.Audit': true } }, nothing, /missing on \/vms/],
    [
      'with VM.Allocate on another pool',
      { '/pool/other': allocate },
      inPool,
      /on \/pool\/copies and on \/vms/,
    ],
    ['with VM.Allocate on a single guest', { '/vms/100': allocate }, nothing, /missing on \/vms/],
    [
      'with VM.Allocate on a VMID outside the range',
      { '/vms/499': allocate },
      { ...nothing, vmidRange: { first: 500, last: 510 } },
      /missing on \/vms/,
    ],
    [
      'with only VM.Audit on a VMID in the range',
      { '/vms/500': { 'VM.Audit': true }, '/vms/511': allocate },
      { ...nothing, vmidRange: { first: 500, last: 510 } },
      /missing on \/vms/,
    ],
  ])('blocks guest creation by an account %s', (_title, permissions, policy, message) => {
    const reason = findPrivilegeBlocker({ permissions, isRoot: false }, policy);
    expect(reason).toMatchObject({ code: 'PRIVILEGE_MISSING', message: expect.stringMatching(message) });
  });
});

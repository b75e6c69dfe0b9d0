import { expect, test } from 'vitest';
import { describeAuditTarget } from '../../src/access/audit-target.ts';

test.each([
  [undefined, null],
  [{ secret: 'hunter2', url: 'https://example.org/hunter2', vmids: { first: 1, last: 2 } }, null],
  [{ vmids: [1, 2, 3, 4, 5, 6, 7], clusterId: 'lab' }, 'cluster lab, VMID 1, 2, 3, 4, 5 and 2 more'],
  [{ runId: btoa('ReplicationRun:7') }, 'run 7'],
  [{ id: btoa('Class:3'), numbers: [2] }, 'class 3, student 2'],
  [{ definition: { name: 'debian' } }, 'family debian'],
  [{ definition: null }, null],
  [{ name: 'https://user:hunter2@example.org' }, 'https://***@example.org'],
])('the audit log describes the target of the input %j as %j', (input, target) => {
  expect(describeAuditTarget('replicate', input)).toBe(target);
});

test.each([
  ['deployClass', 'class 3', { classId: 3 }],
  ['resetStudent', 'class 3', { classId: 3 }],
  ['revokeToken', 'token 3', { id: '3' }],
  ['cancelReplicationRun', 'run 3', { id: '3' }],
])('the audit log describes the database ID that %s receives as %j', (action, target, input) => {
  expect(describeAuditTarget(action, input)).toBe(target);
});

import { expect, it } from 'vitest';
import { ProxmoxError } from '../../src/proxmox/errors.ts';

it('ProxmoxError takes its node name from the request path', () => {
  const failure = { code: 'UNREACHABLE', retryable: 'never' } as const;
  const path = '/nodes/pve1/qemu';
  const error = new ProxmoxError({
    failure,
    clusterId: 'lab',
    method: 'GET',
    path,
    serverMessage: 'no response',
  });
  expect(error.node).toBe('pve1');
});

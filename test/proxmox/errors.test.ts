import { expect, it } from 'vitest';
import { ProxmoxError } from '../../src/proxmox/errors.ts';

it('names the node of a path, and no parameters where Proxmox blames none', () => {
  const failure = { code: 'UNREACHABLE', retryable: 'never' } as const;
  const path = '/nodes/pve1/qemu';
  const error = new ProxmoxError({
    failure,
    clusterId: 'lab',
    method: 'GET',
    path,
    serverMessage: 'no answer',
  });
  expect([error.node, error.parameterErrors]).toEqual(['pve1', {}]);
});

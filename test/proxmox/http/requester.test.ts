import { expect, it } from 'vitest';
import { describeCallSpan } from '../../../src/proxmox/http/requester.ts';

const upid = 'UPID:pve1:0035D677:03AB00C3:66DC5987:qmclone:9000:hub@pve:';

it.each([
  ['/version', 'GET /version', {}],
  ['/nodes/pve1/qemu/100/config', 'GET /nodes/{node}/qemu/{vmid}/config', { vmid: 100 }],
  ['/nodes/pve1/lxc/200', 'GET /nodes/{node}/lxc/{vmid}', { vmid: 200 }],
  ['/nodes/pve1/storage/nas/content', 'GET /nodes/{node}/storage/{storage}/content', {}],
  [`/nodes/pve1/tasks/${encodeURIComponent(upid)}/log`, 'GET /nodes/{node}/tasks/{upid}/log', { upid }],
])('the tracing span of a request to %s is named "%s"', (path, name, about) => {
  expect(describeCallSpan('lab', 'GET', path)).toEqual({
    name,
    kind: 'CLIENT',
    about: { cluster: 'lab', ...about },
    details: { 'http.request.method': 'GET' },
  });
});

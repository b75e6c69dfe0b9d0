/** Parsing of responses that omit all optional fields. */
import { describe, expect, it } from 'vitest';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { getPermissions } from '../../../src/proxmox/endpoints/access.ts';
import { listClusterResources } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import {
  getClusterStatus,
  listMappings,
  listNodesInMaintenance,
} from '../../../src/proxmox/endpoints/cluster.ts';
import { getGuestConfig, hasCloneFeature } from '../../../src/proxmox/endpoints/guest-config.ts';
import { getGuestStatus, listGuests } from '../../../src/proxmox/endpoints/guests.ts';
import { getClusterCaFingerprint } from '../../../src/proxmox/endpoints/nodes.ts';
import { getTaskLog, getTaskStatus, listNodeTasks } from '../../../src/proxmox/endpoints/tasks.ts';
import { createTestClient } from '../support/recorded.ts';

const guest = { kind: 'qemu', node: 'pve1', vmid: 100 } as const;
const upid = 'UPID:pve1:0035D677:03AB00C3:00000007:qmclone:9000:hub@pve:';
const task = { upid, node: 'pve1', type: 'qmclone', id: '9000', user: 'hub@pve', startTime: 7 };
const nameless = 'UPID:pve1:0035D677:03AB00C3:00000007:vzdump::hub@pve:';

const calls: Record<
  string,
  [(client: ProxmoxClient) => Promise<unknown>, [input: unknown, expected: unknown][]]
> = {
  getPermissions: [getPermissions, [[null, {}]]],
  getClusterStatus: [
    getClusterStatus,
    [
      [[], { quorate: true, members: [] }],
      [[{ type: 'cluster', name: 'c' }], { name: 'c', quorate: false, members: [] }],
      [
        [{ type: 'node', name: 'a' }],
        { quorate: true, members: [{ name: 'a', nodeId: 0, online: false, local: false }] },
      ],
    ],
  ],
  getClusterCaFingerprint: [
    async (client) => ({ authority: await getClusterCaFingerprint(client) }),
    [
      [null, { authority: undefined }],
      [
        [{ filename: 'pve-ssl.pem', subject: '/O=PVE Cluster Manager CA', fingerprint: 'AB' }],
        { authority: undefined },
      ],
      // A custom CA may be shared by several clusters.
      [
        [{ filename: 'pve-root-ca.pem', subject: '/O=Example School', fingerprint: 'AB' }],
        { authority: undefined },
      ],
      [
        [{ filename: 'pve-root-ca.pem', subject: '/O=PVE Cluster Manager CA', fingerprint: 'AB' }],
        { authority: 'AB' },
      ],
    ],
  ],
  listGuests: [
    (client) => listGuests(client, guest),
    [
      [null, []],
      [[{ vmid: 7 }], [{ vmid: 7, status: 'unknown', template: false, tags: [] }]],
    ],
  ],
  getGuestStatus: [
    (client) => getGuestStatus(client, guest),
    [{}, { ha: {} }, { ha: { managed: 0 } }, { ha: { managed: 1 } }].map((input, position) => [
      input,
      { vmid: 100, status: 'unknown', template: false, tags: [], haManaged: position === 3 },
    ]),
  ],
  hasCloneFeature: [
    async (client) => ({ has: await hasCloneFeature(client, guest) }),
    [[{ hasFeature: 0 }, { has: false }]],
  ],
  getGuestConfig: [
    (client) => getGuestConfig(client, guest),
    [
      [
        { digest: 'd', lock: null, lxc: [['a', 'b']] },
        { digest: 'd', template: false, tags: [], protection: false, disks: [], options: { digest: 'd' } },
      ],
      [
        {
          digest: 'd',
          memory: 'current=2048',
          meta: 'creation-qemu=9,ctime=5',
          parent: '',
        },
        { memory: 2048, createdAt: 5, parent: undefined },
      ],
    ],
  ],
  listNodesInMaintenance: [
    listNodesInMaintenance,
    [
      [
        [
          { type: 'lrm', node: 'a', status: 'a (maintenance mode, Fri)' },
          { type: 'lrm', node: 'b', status: 'b (idle, Fri)' },
          { type: 'lrm', node: 'c' },
          { type: 'lrm', status: 'd (maintenance mode, Fri)' },
          { type: 'master', node: 'e', status: 'e (maintenance mode, Fri)' },
        ],
        ['a'],
      ],
    ],
  ],
  listMappings: [
    (client) => listMappings(client, 'pci'),
    [
      [
        [{ id: 'x' }, { id: 'y', map: ['node=a,path=0000:01:00', 'path=0000:02:00'] }],
        [
          { id: 'x', nodes: [] },
          { id: 'y', nodes: ['a'] },
        ],
      ],
    ],
  ],
  listNodeTasks: [
    (client) => listNodeTasks(client, 'pve1'),
    [
      [[{ upid }], [{ ...task, running: true }]],
      [[{ upid, status: 'OK' }], [{ ...task, running: false, exitStatus: 'OK' }]],
      [[{ upid, endtime: 9 }], [{ ...task, running: false }]],
      [[{ upid: nameless }], [{ type: 'vzdump', id: undefined }]],
    ],
  ],
  getTaskStatus: [
    (client) => getTaskStatus(client, upid),
    [
      [{ status: 'running' }, { ...task, running: true }],
      [
        { status: 'stopped', exitstatus: 'OK', user: 'root@pam' },
        { user: 'root@pam', running: false },
      ],
    ],
  ],
  getTaskLog: [
    async (client) => ({ lines: await getTaskLog(client, upid) }),
    [
      [null, { lines: [] }],
      [[{ n: 2, t: 'b' }, { n: 1 }], { lines: ['', 'b'] }],
      [[{ n: 1, t: 'no content' }], { lines: [] }],
      [
        [
          { n: 1, t: 'no content' },
          { n: 2, t: 'x' },
        ],
        { lines: ['no content', 'x'] },
      ],
    ],
  ],
};

describe.each(Object.entries(calls))('%s', (_name, [call, cases]) => {
  it.each(cases)('parses the minimal response %j', async (data, expected) => {
    const { client } = createTestClient(async () => ({
      status: 200,
      reason: 'OK',
      body: JSON.stringify({ data }),
    }));
    expect(await call(client)).toMatchObject(Object(expected));
  });
});

const position = { node: 'pve1' };

it.each([
  [{ type: 'qemu', vmid: 1, ...position }, [1, 0, 0]],
  [{ type: 'lxc', vmid: 1, ...position }, [1, 0, 0]],
  [{ type: 'qemu', vmid: 1 }, [0, 0, 0]],
  [{ type: 'qemu', ...position }, [0, 0, 0]],
  [{ type: 'openvz', vmid: 1, ...position }, [0, 0, 0]],
  [{ type: 'node', ...position }, [0, 1, 0]],
  [{ type: 'node' }, [0, 0, 0]],
  [{ type: 'storage', storage: 's', ...position }, [0, 0, 1]],
  [{ type: 'storage', storage: 's' }, [0, 0, 0]],
  [{ type: 'storage', ...position }, [0, 0, 0]],
  [{ type: 'sdn', storage: 's', vmid: 1, ...position }, [0, 0, 0]],
])(
  'a cluster resource is parsed only if its identifying fields are present (resource: %j)',
  async (row, counts) => {
    const body = JSON.stringify({ data: [row] });
    const { client } = createTestClient(async () => ({ status: 200, reason: 'OK', body }));
    const { guests, nodes, storages } = await listClusterResources(client);
    expect([guests, nodes, storages].map((list) => list.length)).toEqual(counts);
    for (const { status } of [...guests, ...nodes]) expect(status).toBe('unknown');
    for (const storage of storages) expect(storage).toMatchObject({ available: false, shared: false });
  },
);

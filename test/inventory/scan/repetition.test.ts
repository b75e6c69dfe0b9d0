/** Changes a guest before each request of a scan, and before each pair of requests. */
import { describe, expect, it } from 'vitest';
import { createTemplateCache, noteEvent } from '../../../src/inventory/scan/cache.ts';
import { confirmObservation } from '../../../src/inventory/scan/confirmation.ts';
import { observeCluster } from '../../../src/inventory/scan/scanner.ts';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { FakeCluster, fakeTemplate, localStorage, type FakeGuest } from '../support/fake-cluster.ts';

/** More than any scan in this file sends. */
const requestNumbers = Array.from({ length: 20 }, (_, index) => index);

function createLab(kind: FakeGuest['kind'] = 'qemu') {
  const cluster = new FakeCluster();
  cluster.storages = cluster.nodes.map(({ name }) => localStorage(name));
  const bystander = fakeTemplate(100, 'pve1');
  /** Puts template 101 on a node, or deletes it. */
  const place = (node?: string, more?: Partial<FakeGuest>) => {
    cluster.guests = [bystander, ...(node ? [fakeTemplate(101, node, { kind, ...more })] : [])];
  };
  place('pve1');
  const actions = new Map<number, () => void>();
  const client: ProxmoxClient = {
    ...cluster.client,
    call: (call) => {
      actions.get(cluster.calls.length)?.();
      return cluster.client.call(call);
    },
  };
  const options = { client, clock: cluster.clock, cache: createTemplateCache(), clusterId: 'lab' };
  const scan = (known: number[] = []) => {
    cluster.takeCalls();
    return observeCluster({ ...options, known: known.map((vmid) => ({ vmid })) });
  };
  const countLists = () => cluster.calls.filter((path) => path === '/cluster/resources').length;
  return { cluster, options, actions, place, scan, countLists };
}

const healthy = { complete: true, failure: undefined };

describe.each(['qemu', 'lxc'] as const)('a %s template', (kind) => {
  describe.each([
    ['first', []],
    ['later', [100, 101]],
  ])('during a %s scan', (_, known) => {
    async function prepare() {
      const lab = createLab(kind);
      if (known.length > 0) await lab.scan();
      noteEvent(lab.options.cache, 'request-made');
      return lab;
    }

    it('can be deleted, and made again', async () => {
      for (const deletion of requestNumbers)
        for (const pause of [1, 2, 3, 5, Infinity]) {
          const { cluster, actions, place, scan } = await prepare();
          actions.set(deletion, place).set(deletion + pause, () => place('pve1'));
          expect(await scan(known), `requests ${deletion} and ${deletion + pause}`).toMatchObject(healthy);
          expect(cluster.calls.length).toBeLessThan(requestNumbers.length);
        }
    });

    it('can be migrated', async () => {
      for (const request of requestNumbers) {
        const { actions, place, scan } = await prepare();
        actions.set(request, () => place('pve2'));
        const templates = [{ isRead: true }, { isRead: true }];
        expect(await scan(known), `request ${request}`).toMatchObject({ ...healthy, templates, gone: [] });
      }
    });

    it("can be deleted together with the account's permission for it", async () => {
      for (const request of requestNumbers) {
        const { cluster, actions, place, scan } = await prepare();
        actions.set(request, () => {
          place();
          cluster.faults.set(`/nodes/pve1/${kind}/101`, 'FORBIDDEN');
        });
        expect(await scan(known), `request ${request}`).toMatchObject(healthy);
      }
    });
  });

  it.each([undefined, 'pve2'])('can leave its node while a scan is confirmed (to %s)', async (target) => {
    for (const request of requestNumbers) {
      const { cluster, options, actions, place, scan } = createLab(kind);
      const observation = await scan();
      cluster.takeCalls();
      actions.set(request, () => place(target));
      const nodes = ['pve1', 'pve2'];
      const confirmed = await confirmObservation({ ...options, observation, nodes, sources: [101] });
      expect(confirmed, `request ${request}`).toMatchObject(healthy);
      const found = confirmed.templates.map(({ vmid }) => vmid);
      expect([...found, ...(target ? [] : confirmed.gone)]).toEqual([100, 101]);
    }
  });
});

it('reports a template that becomes hidden, and never as deleted', async () => {
  for (const request of requestNumbers) {
    const { cluster, actions, place, scan } = createLab();
    const hide = () => {
      place('pve1', { hidden: true });
      cluster.faults.set('/nodes/pve1/qemu/101', 'FORBIDDEN');
    };
    actions.set(request, hide);
    expect((await scan([101])).gone).toEqual([]);
    hide();
    expect(await scan([101])).toMatchObject({ gone: [], failure: { code: 'GUEST_LIST_INCOMPLETE' } });
  }
});

it('does not confirm a template as deleted that has become hidden since the scan', async () => {
  const { options, place, scan } = createLab();
  const observation = await scan();
  place('pve1', { hidden: true });
  const { gone } = await confirmObservation({ ...options, observation, nodes: ['pve1'], sources: [] });
  expect(gone).toEqual([]);
});

it.each(['GUEST_NOT_FOUND', 'FORBIDDEN'] as const)(
  'reports a listed template that keeps answering %s, and repeats only the first scan',
  async (code) => {
    const { cluster, scan, countLists } = createLab();
    cluster.faults.set('/nodes/pve1/qemu/101', code);
    for (const lists of [2, 1]) {
      const { nodes, gone } = await scan();
      expect(nodes[0]).toMatchObject({ listed: false, failure: { code } });
      expect(gone).toEqual([]);
      expect(countLists()).toBe(lists);
    }
  },
);

it('stops repeating a scan of a cluster that never stops changing', async () => {
  const { cluster, actions, scan, countLists } = createLab();
  for (let request = 0; request < 100; request += 1)
    actions.set(request, () => {
      cluster.guests = [fakeTemplate(200 + request, 'pve1')];
    });
  expect(await scan()).toMatchObject({ complete: false, gone: [] });
  expect(countLists()).toBe(5);
});

import { expect, test } from 'vitest';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { createTemplateCache, noteEvent } from '../../../src/inventory/scan/cache.ts';
import { observeCluster, type TrackedTemplate } from '../../../src/inventory/scan/scanner.ts';
import { isRereadDue } from '../../../src/inventory/scan/schedule.ts';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import { ProxmoxError } from '../../../src/proxmox/errors.ts';
import { simulateCluster } from '../support/simulated-cluster.ts';

const minute = 60_000;

test.each([1, 10, 100])('ten scans share the reads of VMIDs in steps of %i, and read each once', (step) => {
  const vmids = Array.from({ length: 500 }, (_, index) => 100 + index * step);
  const scans = Array.from({ length: 10 }, (_, index) =>
    vmids.filter((vmid) => isRereadDue(vmid, { from: (index + 3) * minute, to: (index + 4) * minute })),
  );
  expect(scans.flat().sort((a, b) => a - b)).toEqual(vmids);
  expect(Math.max(...scans.map(({ length }) => length))).toBeLessThan(60);
});

test.each([undefined, 0, 100 * minute])(
  'a configuration is due long before or after a scan at %s',
  (from) => {
    expect(isRereadDue(100, { from, to: 50 * minute })).toBe(true);
  },
);

/** Scans once, and then deletes the volume of template 101. If that is a replica, only a listing reveals the loss. */
async function openLab({ isReplica = true } = {}) {
  const { clock, simulator, ...cluster } = simulateCluster();
  const inner = cluster.connect();
  const cache = createTemplateCache();
  const failing = new Set<string>();
  let paths: string[] = [];
  const client: ProxmoxClient = {
    ...inner,
    call: async (call) => {
      const { method, path } = call;
      paths.push(call.parameters?.['vmid'] === undefined ? path : `${path}?vmid`);
      if (!failing.has(path)) return inner.call(call);
      const failure = { code: 'TIMEOUT', retryable: 'safe' } as const;
      throw new ProxmoxError({ failure, clusterId: 'lab', method, path, serverMessage: 'timeout' });
    },
  };
  const scan = async (minutes = 1, known: TrackedTemplate[] = []) => {
    await clock.advance(minutes * minute);
    paths = [];
    const { templates } = await cluster.run(
      observeCluster({ client, clusterId: 'lab', known, cache, clock }),
    );
    const [reads, listings, probes] = ['/config', '/content', '/content?vmid'].map((end) =>
      paths.filter((path) => path.endsWith(end)),
    );
    return { templates, missing: templates[1]?.details?.missingDisks, reads, listings, probes };
  };
  const marker = {
    kind: 'replica',
    vmid: 101,
    source: 100,
    generation: '0123456789abcdef',
    token: '0123abcd',
  } as const;
  if (isReplica)
    await simulator.control({ do: 'set-guest', vmid: 101, config: { description: formatMarker(marker) } });
  const first = await scan();
  const name = first.templates[1]?.details?.disks[0]?.volume?.split(':')[1] ?? '';
  await simulator.control({ do: 'remove-volume', storage: 'san', name });
  return { simulator, cache, failing, scan, first, name };
}

type Lab = Awaited<ReturnType<typeof openLab>>;

test('idle scans take turns to reread configurations, and list volumes only after an hour', async () => {
  const { scan, first } = await openLab();
  const counts = [];
  for (let minutes = 0; minutes < 50; minutes += 1) {
    const { templates, reads, listings } = await scan();
    expect({ templates, listings }).toEqual({ templates: first.templates, listings: [] });
    counts.push(reads?.length);
  }
  expect(counts.filter(Boolean)).toEqual(Array(10).fill(1));
  expect(await scan(9)).toMatchObject({ listings: [] });
  expect(await scan()).toMatchObject({ missing: ['scsi0'] });
});

test('a periodic scan probes the disks of each original by its VMID, and lists only a storage that differs', async () => {
  const { scan } = await openLab({ isReplica: false });
  expect(await scan(5)).toMatchObject({ missing: ['scsi0'], listings: ['/nodes/pve2/storage/san/content'] });
  expect(await scan(5)).toMatchObject({ listings: [], probes: ['/nodes/pve1/storage/local/content?vmid'] });
});

test('a disk that is named after another VMID is probed by that VMID, so its storage is not listed again', async () => {
  const { scan, simulator, cache } = await openLab();
  const name = '777/base-777-disk-0.qcow2';
  const volume = { storage: 'local', node: 'pve1', name, vmid: 777, format: 'qcow2', size: '1G' };
  await simulator.control({ do: 'add-volume', volume });
  await simulator.control({ do: 'set-guest', vmid: 100, config: { scsi1: `local:${name}` } });
  noteEvent(cache, 'request-made');
  const { templates } = await scan();
  expect(templates[0]?.details?.diskTimes).toHaveProperty('scsi1');
  expect((await scan(5)).listings).toEqual([]);
});

test('a storage that fails a probe is not probed again until it can be listed', async () => {
  const { scan, failing } = await openLab();
  failing.add('/nodes/pve1/storage/local/content');
  expect((await scan(5)).probes).toHaveLength(1);
  expect((await scan(5)).probes).toEqual([]);
});

test.each<[string, (lab: Lab) => unknown]>([
  ['someone asks', ({ cache }) => noteEvent(cache, 'request-made')],
  [
    'a template changed',
    ({ simulator }) => simulator.control({ do: 'set-guest', vmid: 101, config: { ostype: 'l24' } }),
  ],
  [
    'a node returned',
    async ({ simulator, scan }) => {
      await simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } });
      await scan();
      await simulator.control({ do: 'fault-off' });
    },
  ],
  [
    'a storage returned',
    async ({ simulator, scan }) => {
      await simulator.control({ do: 'fault-on', fault: { kind: 'storage-offline', storage: 'san' } });
      await scan(10);
      await simulator.control({ do: 'fault-off' });
    },
  ],
  [
    'the cluster returned',
    async ({ failing, scan }) => {
      failing.add('/cluster/status');
      await scan();
      failing.clear();
    },
  ],
  [
    'a listing failed',
    async ({ failing, scan }) => {
      failing.add('/nodes/pve2/storage/san/content');
      await scan(60);
      failing.clear();
    },
  ],
])('volumes are listed once after %s', async (_, trigger) => {
  const lab = await openLab();
  await trigger(lab);
  expect(await lab.scan(10)).toMatchObject({ missing: ['scsi0'] });
  expect(await lab.scan(11)).toMatchObject({ missing: ['scsi0'], listings: [] });
});

test('the finding of another process is checked once, instead of being overwritten from the cache', async () => {
  const { scan } = await openLab();
  const known = [100, 101].map((vmid) => ({ vmid, integrity: 'DISK_MISSING' as const }));
  expect(await scan(1, known)).toMatchObject({ missing: ['scsi0'] });
  expect(await scan(1, known)).toMatchObject({ listings: [] });
});

test('a repair that another process finds right after the damage is not overwritten from the cache', async () => {
  const { simulator, scan, name } = await openLab();
  expect(await scan(1, [{ vmid: 101, integrity: 'DISK_MISSING' }])).toMatchObject({ missing: ['scsi0'] });
  await simulator.control({
    do: 'add-volume',
    volume: { storage: 'san', name, format: 'raw', content: 'images', size: '1G' },
  });
  expect(await scan(1, [{ vmid: 101, integrity: 'VERIFIED' }])).toMatchObject({ missing: [] });
});

test('a template with an unavailable storage does not make each scan list its other storage', async () => {
  const { simulator, scan } = await openLab();
  await simulator.control({ do: 'fault-on', fault: { kind: 'storage-offline', storage: 'san' } });
  await simulator.control({ do: 'set-guest', vmid: 100, config: { scsi1: 'san:100/base-100-disk-1.raw' } });
  await scan(11);
  expect(await scan()).toMatchObject({ listings: [] });
});

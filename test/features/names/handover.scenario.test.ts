import { expect, onTestFinished, test } from 'vitest';
import { createNamingInputs } from '../../../src/features/families/index.ts';
import { createNameReconciler } from '../../../src/features/names/index.ts';
import type { TransportResponse } from '../../../src/proxmox/http/transport.ts';
import {
  createTestEnvironment,
  silentLogger,
  type EnvironmentOptions,
} from '../../support/environment/environment.ts';
import { northToSouth, pick, readSites } from '../links/support/two-sites.ts';
import { buildWorld } from '../replication/support/small-world.ts';

const name = 'template-9000-replica';
const incomplete = `incomplete-101-${name}`;
const withdrawn = expect.stringMatching(/^(?:outdated|previous)-100-/);
const refusal = { status: 403, reason: 'Permission check failed (/vms/101, VM.Config.Options)', body: '' };

/** Opens a world whose original has been rebuilt. The next run replaces copy 100 with 101 in the last cluster. */
async function openAfterRebuild(options: Partial<EnvironmentOptions> = {}, copyName = name) {
  const hooks: { beforeNaming?: () => Promise<TransportResponse | undefined> } = {};
  const lab = await createTestEnvironment({
    world: buildWorld({ nodes: 2, shared: 0, bytes: 2 ** 20 }),
    ...options,
    injectFaults: (send) => async (request) => {
      const isNaming = request.method === 'PUT' && new URLSearchParams(request.body).get('name') === copyName;
      return (isNaming ? await hooks.beforeNaming?.() : undefined) ?? send(request);
    },
  });
  onTestFinished(() => lab.close());
  await lab.settle(lab.boot());
  const clusters = lab.simulator.state().clusters.map(({ id }) => id);
  await lab.simulator.control({
    do: 'set-guest',
    cluster: clusters[0],
    vmid: 9000,
    config: { meta: 'ctime=1730000000' },
  });
  const server = lab.boot();
  const inputs = createNamingInputs(server);
  const reconciler = createNameReconciler({ ...server, inputs, random: () => 1, logger: silentLogger });
  /** Scans and reconciles, and returns the names of both copies in Proxmox. */
  const reconcile = async () => {
    await lab.simulator.control({ do: 'broadcast', cluster: clusters.at(-1) });
    await server.replicator.scan();
    await reconciler.flush();
    const guests = lab.simulator.state().clusters.at(-1)?.guests ?? [];
    return [100, 101].map((vmid) => guests.find((guest) => guest.vmid === vmid)?.config['name']);
  };
  const listErrors = () => lab.store.prisma.appliedTags.findMany({ where: { errorCode: { not: null } } });
  const run = () => lab.settle(server);
  return { ...lab, hooks, reconcile, listErrors, run, runAtBoot: () => lab.settle(lab.boot()) };
}

test('an old copy keeps its name if a scan records the new one before its step has named it', async () => {
  const lab = await openAfterRebuild();
  const seen: unknown[] = [];
  lab.hooks.beforeNaming = async () => {
    const names = await lab.reconcile();
    const recorded = await lab.store.prisma.template.count({ where: { vmid: 101 } });
    seen.push({ names, recorded, errors: await lab.listErrors() });
    return undefined;
  };
  await lab.run();
  expect(seen).toEqual([{ names: [name, incomplete], recorded: 1, errors: [] }]);
  expect(await lab.drive(lab.reconcile())).toEqual([withdrawn, name]);
});

test('an old link copy keeps its name until the transfer has named the new one', async () => {
  const links = [northToSouth({ templates: pick('debian-12') })];
  const lab = await openAfterRebuild(
    { world: await readSites(), policy: { mode: 'ON_DEMAND' }, links },
    'debian-12',
  );
  const seen: unknown[] = [];
  lab.hooks.beforeNaming = async () => void seen.push(await lab.reconcile());
  await lab.run();
  expect(seen).toEqual([['debian-12', 'incomplete-101-debian-12']]);
  expect(await lab.drive(lab.reconcile())).toEqual([withdrawn, 'debian-12']);
});

test('a new copy that its step could not name is reported, and is named later without a run', async () => {
  const lab = await openAfterRebuild();
  lab.hooks.beforeNaming = async () => refusal;
  await lab.run();
  expect(await lab.drive(lab.reconcile())).toEqual([name, incomplete]);
  expect(await lab.listErrors()).toMatchObject([{ vmid: 100, errorCode: 'FORBIDDEN' }]);
  lab.hooks.beforeNaming = undefined;
  expect(await lab.drive(lab.reconcile())).toEqual([withdrawn, name]);
  expect(await lab.listErrors()).toEqual([]);
});

test('a damaged copy does not wait for the new one', async () => {
  const lab = await openAfterRebuild();
  lab.hooks.beforeNaming = async () => refusal;
  await lab.run();
  const volume = { storage: 'local-lvm', node: 'pve2', name: 'base-100-disk-0' };
  await lab.simulator.control({ do: 'remove-volume', ...volume });
  expect(await lab.drive(lab.reconcile())).toEqual([expect.stringContaining('-100-'), incomplete]);
});

test('an old copy is not removed before the new one has its name', async () => {
  const lab = await openAfterRebuild({ policy: { keepPreviousDays: 0 } });
  lab.hooks.beforeNaming = async () => refusal;
  await lab.run();
  expect(await lab.drive(lab.reconcile())).toEqual([name, incomplete]);
  lab.hooks.beforeNaming = undefined;
  await lab.runAtBoot();
  expect(await lab.drive(lab.reconcile())).toEqual([undefined, name]);
});

import { expect, onTestFinished, test } from 'vitest';
import { Secret } from '../../../src/config/secret.ts';
import { createFamilyService } from '../../../src/features/families/index.ts';
import { linkRulesSchema } from '../../../src/features/links/index.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { approveAllRemovals } from '../removals/support.ts';
import { buildWorld, user } from '../replication/support/small-world.ts';

/** Cluster lab has the originals 9000 and 9001, and a link to the empty cluster edge. */
function buildSites() {
  const [secret, fingerprint] = ['11111111-2222-4333-8444-555555555555', Array(32).fill('AB').join(':')];
  const edge = {
    id: 'edge',
    name: 'edge',
    guests: [],
    nodes: [{ name: 'edge1', ip: '127.0.1.11', fingerprint }],
    tokens: [{ user, id: 'link', secret, privsep: false }],
  };
  const { clusters } = buildWorld({ nodes: 1, local: 2, shared: 0, bytes: 2 ** 20, foreign: [] });
  const endpoints = [{ host: '127.0.1.11', port: 8006 }];
  const access = { token: new Secret(`${user}!link=${secret}`), fingerprint, endpoints };
  return {
    world: { clusters: clusters.flatMap((lab) => [lab, { ...lab, ...edge }]) },
    links: [{ from: 'lab', to: 'edge', ...access, ...linkRulesSchema.parse({}) }],
  };
}

test.each([
  { lost: 'no disk', disks: [], left: [101], reasons: [] },
  { lost: 'its disk', disks: ['base-9000-disk-0'], left: [100, 101], reasons: ['LAST_COPY'] },
])(
  'retention leaves the link copies $left if the old original has lost $lost since the last listing',
  async ({ disks, left, reasons }) => {
    const environment = await createTestEnvironment(buildSites());
    onTestFinished(() => environment.close());
    const { clock, simulator, drive, store } = environment;
    const first = environment.boot();
    await environment.settle(first);
    await drive(first.jobs.stop());
    const versions = {
      originals: { names: ['template-*'] },
      version: { pattern: 'template-(?<version>\\d+)' },
    };
    await createFamilyService(environment).save({
      family: { name: 'template', ...versions, keep: { versions: 1 } },
    });
    await approveAllRemovals(environment);
    const server = environment.boot();
    await drive(server.replicator.scan());
    await clock.advance(20 * 60_000);
    for (const name of disks)
      await simulator.control({
        do: 'remove-volume',
        cluster: 'lab',
        storage: 'local-lvm',
        node: 'pve1',
        name,
      });

    await environment.settle(server);

    expect(simulator.state().clusters[1]?.guests.map(({ vmid }) => vmid)).toEqual(left);
    expect((await store.prisma.pendingRemoval.findMany()).map(({ reasonCode }) => reasonCode)).toEqual(
      reasons,
    );
    expect(await store.prisma.replicationStep.count({ where: { phase: 'FAILED' } })).toBe(0);
  },
);

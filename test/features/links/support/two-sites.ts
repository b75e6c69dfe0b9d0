import { linkRulesSchema, type Link } from '../../../../src/features/links/link.ts';
import { findWorld, readWorld, type WorldInput } from '../../../../src/simulator/world/schema.ts';
import {
  createTestEnvironment,
  type TestEnvironment,
  type EnvironmentOptions,
} from '../../../support/environment/environment.ts';
import { password, user } from '../../replication/support/small-world.ts';

const fingerprint = Array.from({ length: 32 }, () => 'AB').join(':');
const token = 'link@pve!north=00000000-0000-4000-8000-0000000000b2';

/** Creates a link from cluster north to cluster south. */
export function northToSouth(more: Partial<Link> = {}): Link {
  return {
    from: 'north',
    to: 'south',
    ...linkRulesSchema.parse({}),
    storage: { '*': 'vault' },
    bridge: { '*': 'lan' },
    token: { reveal: () => token },
    fingerprint,
    endpoints: [{ host: '10.50.0.11', port: 8006 }],
    ...more,
  };
}

/** Selects a single template by name. */
export function pick(name: string): Link['templates'] {
  const nothing = { names: [], tags: [], pools: [], vmids: [] };
  return { include: { ...nothing, names: [name] }, exclude: nothing };
}

/** Loads the two-cluster world and adds a password account for Template Hub. */
export async function readSites(): Promise<WorldInput> {
  const world: WorldInput = await readWorld(findWorld('two-sites'));
  return {
    clusters: world.clusters.map((cluster) => ({
      ...cluster,
      nodes: cluster.nodes.map((node) => ({ ...node, fingerprint })),
      users: [...(cluster.users ?? []).filter(({ id }) => id !== user), { id: user, password }],
    })),
  };
}

/** Opens both clusters with a link. By default, templates are not replicated within a cluster. */
export async function openSites(options: Partial<EnvironmentOptions> = {}): Promise<TestEnvironment> {
  const world = options.world ?? (await readSites());
  const policy = { mode: 'ON_DEMAND' };
  return createTestEnvironment({ world, policy, links: [northToSouth()], ...options });
}

export function listGuests({ simulator }: TestEnvironment, site: 'north' | 'south') {
  const guests = simulator.state().clusters.find(({ id }) => id === site)?.guests ?? [];
  return guests.map(({ vmid, name, node, template, lock }) => ({ vmid, name, node, template, lock }));
}

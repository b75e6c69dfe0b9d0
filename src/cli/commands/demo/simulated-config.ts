import type { ClusterConfig, LinkConfig } from '../../../config/config.ts';
import { Secret } from '../../../config/secret.ts';
import type { World, WorldCluster } from '../../../simulator/world/schema.ts';

/** Where a simulated cluster, or one of its nodes, listens. */
export interface SimulatedAddress {
  readonly cluster: string;
  readonly node?: string;
  readonly host: string;
  readonly port: number;
  /** SHA-256, colons between the bytes. */
  readonly fingerprint: string;
}

/** How to connect to each cluster of a simulated world: certificates pinned, a token or password of the world. */
export function simulatedClusterConfigs(
  world: World,
  addresses: readonly SimulatedAddress[],
): ClusterConfig[] {
  return world.clusters.flatMap((cluster) => {
    const address = chooseAddress(cluster, addresses);
    return address ? [toClusterConfig(cluster, address)] : [];
  });
}

/** An online node's own address where there is one: no two clusters may share a host. */
function chooseAddress(
  cluster: WorldCluster,
  addresses: readonly SimulatedAddress[],
): SimulatedAddress | undefined {
  const own = addresses.filter((address) => address.cluster === cluster.id);
  const online = new Set(cluster.nodes.filter((node) => node.online).map((node) => node.name));
  return own.find((address) => address.node !== undefined && online.has(address.node)) ?? own[0];
}

function toClusterConfig(cluster: WorldCluster, address: SimulatedAddress): ClusterConfig {
  return {
    id: cluster.id,
    name: cluster.name ?? cluster.id,
    host: address.host,
    port: address.port,
    ...chooseCredentials(cluster),
    tls: { mode: 'fingerprint', sha256: address.fingerprint },
  };
}

function chooseCredentials(cluster: WorldCluster): Pick<ClusterConfig, 'token' | 'user' | 'password'> {
  const token = cluster.tokens.find((candidate) => candidate.secret !== undefined);
  if (token?.secret) return { token: new Secret(`${token.user}!${token.id}=${token.secret}`) };
  const user = cluster.users.find((candidate) => candidate.password !== undefined);
  return { user: user?.id, password: user?.password === undefined ? undefined : new Secret(user.password) };
}

/**
 * The ways between the clusters of a simulated world: a token that bears another cluster's id is there for what comes from
 * that one. `rules` say what goes over each of them.
 */
export function simulatedLinkConfigs(
  world: World,
  addresses: readonly SimulatedAddress[],
  rules: LinkConfig['rules'],
): LinkConfig[] {
  return world.clusters.flatMap((target) =>
    target.tokens.flatMap(({ user, id, secret }) => {
      const source = world.clusters.find((cluster) => cluster.id === id && cluster !== target);
      const entry = addresses.find((address) => address.cluster === target.id);
      if (!source || !entry || secret === undefined) return [];
      const token = new Secret(`${user}!${id}=${secret}`);
      const { host, port, fingerprint } = entry;
      return [{ from: source.id, to: target.id, token, fingerprint, entries: [{ host, port }], rules }];
    }),
  );
}

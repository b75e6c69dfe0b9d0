import type { ClusterConfig } from '../../../config/config.ts';
import { Secret } from '../../../config/secret.ts';
import type { SimulatorAddress } from '../../../simulator/simulator.ts';
import type { World, WorldCluster } from '../../../simulator/world/schema.ts';

/** Builds the configuration for each simulated cluster, with credentials and a pinned certificate. */
export function simulatedClusterConfigs(
  world: World,
  addresses: readonly SimulatorAddress[],
): ClusterConfig[] {
  return world.clusters.flatMap((cluster) => {
    const address = chooseAddress(cluster, addresses);
    return address ? [toClusterConfig(cluster, address)] : [];
  });
}

/**
 * Chooses the address used to connect to a simulated cluster. An online node's own address is preferred,
 * because each configured cluster needs a distinct host.
 */
function chooseAddress(
  cluster: WorldCluster,
  addresses: readonly SimulatorAddress[],
): SimulatorAddress | undefined {
  const own = addresses.filter((address) => address.cluster === cluster.id);
  const online = new Set(cluster.nodes.filter((node) => node.online).map((node) => node.name));
  return own.find((address) => address.node !== undefined && online.has(address.node)) ?? own[0];
}

function toClusterConfig(cluster: WorldCluster, address: SimulatorAddress): ClusterConfig {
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

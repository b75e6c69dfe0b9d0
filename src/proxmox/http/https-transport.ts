import { formatEndpoint } from '../../lib/endpoint.ts';
import type { Clock } from '../../lib/clock.ts';
import { defaultPort, type ProxmoxConnection } from './connection.ts';
import { createFailover } from './failover.ts';
import { createHostTransport, type HttpsTransport } from './host-transport.ts';
import { MemberRoads, type OpenRoad } from './member-roads.ts';
import { NodeWay, statusPath } from './node-way.ts';
import type { TrustedAgentOptions } from './trusted-agent.ts';

interface HttpsOptions extends Pick<TrustedAgentOptions, 'connectMs' | 'maxSockets' | 'onCertificate'> {
  connection: ProxmoxConnection;
  clock: Clock;
}

/**
 * Carries requests to a cluster: to the first of the connection's nodes that serves, and where none of them does, to those that
 * the cluster has told of.
 */
export function createHttpsTransport({ connection, clock, ...options }: HttpsOptions): HttpsTransport {
  const { alternatives = [], host, port = defaultPort, tls } = connection;
  const open = (place: { host: string; port: number }, trust = tls): OpenRoad => ({
    place: formatEndpoint(place),
    ...createHostTransport({ ...options, host: place.host, port: place.port, tls: trust }),
  });
  const members = new MemberRoads({ clock, tls, open: (ip, trust) => open({ host: ip, port }, trust) });
  const first = members.watch(open({ host, port }));
  const others = alternatives.map((place) => members.watch(open(place)));
  const firstWay = new NodeWay(first, clock);
  const otherWays = others.map((road) => new NodeWay(road, clock));
  const failover = createFailover(() => [firstWay, ...otherWays, ...members.ways]);
  return {
    transport: async (request) => {
      const answer = await failover(request);
      // Nobody waits for what it learns; where that fails, the next answer teaches the same.
      if (request.path === statusPath) members.learn(request, answer, failover).catch(() => undefined);
      return answer;
    },
    close: () => {
      for (const road of [first, ...others, members]) road.close();
    },
  };
}

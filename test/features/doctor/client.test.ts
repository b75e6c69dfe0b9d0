/** Tests duplicate cluster detection in `template-hub doctor` without a database. */
import { expect, it } from 'vitest';
import type { ClusterConfig } from '../../../src/config/config.ts';
import { Secret } from '../../../src/config/secret.ts';
import { withDiagnosticClient, withDuplicateClusterGuard } from '../../../src/features/doctor/client.ts';
import { diagnoseCluster } from '../../../src/features/doctor/diagnosis.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { startSimulator } from '../../../src/simulator/simulator.ts';
import { startTcpProxy } from '../../support/tcp-proxy.ts';
import { buildWorld, password, user } from '../replication/support/small-world.ts';

it('doctor reports an error for a duplicate cluster entry', async () => {
  const { addresses, close } = await startSimulator({ world: buildWorld({ nodes: 1 }) });
  const proxy = await startTcpProxy(addresses[0]?.port ?? 0);
  const tools = { clock: systemClock, random: Math.random };
  const clusters = [addresses[0]?.port ?? 0, proxy.port].map((port, index): ClusterConfig => {
    const id = `entry-${index}`;
    const account = { user, password: new Secret(password) };
    return { id, name: id, host: '127.0.0.1', port, ...account, tls: { mode: 'insecure' } };
  });
  const found = await withDuplicateClusterGuard(clusters, tools, (guard) =>
    Promise.all(
      clusters.map((cluster) =>
        withDiagnosticClient(cluster, { ...tools, guard }, (client) => diagnoseCluster(cluster, client)),
      ),
    ),
  );
  expect(found.map(([first]) => first)).toMatchObject([
    { severity: 'OK', subject: 'connection' },
    {
      severity: 'ERROR',
      subject: 'connection',
      message: expect.stringContaining(
        'points to the same cluster as "entry-0". Put both addresses into one entry',
      ),
    },
  ]);
  await proxy.die();
  await close();
});

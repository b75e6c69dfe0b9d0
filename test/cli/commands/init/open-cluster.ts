import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { poolSchema } from '../../../../src/simulator/world/schema.ts';
import { openCliEnvironment } from '../../../support/environment/cli-environment.ts';
import { createTempFolder, runHubInProcess } from '../../support.ts';

export const token = 'hub@pve!hub=00000000-0000-4000-8000-000000000001';

/** Starts a two-node cluster with two 8 GiB templates, one of them in a pool, and creates an empty folder. */
export async function openCluster(version = '8.4.21') {
  const scenario = await openCliEnvironment('separated-token', {
    tls: true,
    change: (cluster) => ({
      ...cluster,
      version,
      tokens: cluster.tokens.map((entry) => ({ ...entry, privsep: false })),
      guests: cluster.guests.flatMap((guest) => [guest, { ...guest, vmid: 9001, name: 'scratch' }]),
      pools: [poolSchema.parse({ id: 'templates', guests: [9000] })],
    }),
  });
  const { folder, remove } = createTempFolder();
  onTestFinished(() => scenario.close().finally(remove));
  const [server] = scenario.addresses;
  if (!server) throw new Error('the simulator has no address');
  const flags = ['init', '--id=lab', `--address=${server.url}`, `--fingerprint=${server.fingerprint}`];
  const { clock } = scenario;
  const init = (args: string[], environment: Record<string, string> = {}) =>
    runHubInProcess([...flags, ...args], {
      folder,
      clock,
      environment: { PVE_TOKEN: token, ...environment },
    });
  return { scenario, folder, clock, server, flags, init, file: join(folder, 'clusters.yaml') };
}

/** Returns the definition of a family that the setup has saved. */
export async function readDefinition(
  options: Parameters<typeof runHubInProcess>[1],
  name = 'debian-13',
): Promise<unknown> {
  return JSON.parse(
    (await runHubInProcess(['family', 'show', name, '--definition', '--json'], options)).stdout,
  );
}

import { expect } from 'vitest';
import { createSimulatedImage } from '../../src/simulator/images.ts';
import { createSimulator } from '../../src/simulator/simulator.ts';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { startMirror } from '../features/builds/support/mirror.ts';
import { openCliSession } from './session.ts';
import { runHubInProcess } from './support.ts';

const secret = '00000000-0000-4000-8000-000000000001';
/** Bytes per second. High enough that copies finish almost immediately. */
const bandwidth = 100 * 1024 ** 3;

function createWorld(storages: readonly object[]) {
  const cluster = {
    id: 'lab',
    name: 'lab',
    version: '9.3.1',
    nodes: ['pve1', 'pve2', 'pve3'].map((name) => ({ name, bandwidth })),
    storages: [
      { id: 'local', type: 'dir', path: '/var/lib/vz', content: ['iso', 'vztmpl', 'backup'] },
      { id: 'template-hub', type: 'dir', path: '/var/lib/template-hub-staging', content: ['import', 'iso'] },
      ...storages,
    ].map((storage) => ({ ...storage, bandwidth })),
    users: [{ id: 'root@pam', password: 'secret' }, { id: 'hub@pve' }],
    tokens: [{ user: 'hub@pve', id: 'hub', secret, privsep: false }],
    acl: [{ path: '/', id: 'hub@pve', role: 'Administrator' }],
  };
  return worldSchema.parse({ clusters: [cluster] });
}

/** Runs the unattended setup on three nodes with the given guest storages, and builds `debian-13`. */
export async function runQuickStart(
  storages: readonly object[] = [{ id: 'local-lvm', type: 'lvmthin' }],
  flags: readonly string[] = [],
) {
  const session = openCliSession();
  const simulator = createSimulator({
    world: createWorld(storages),
    clock: session.clock,
    random: Math.random,
  });
  const [server] = await simulator.listen({ host: '127.0.0.1', port: 0 });
  const mirror = await startMirror();
  const date = new Date(session.clock.now() - 7 * 86_400_000);
  await mirror.publish('debian-13', { image: createSimulatedImage({ name: 'debian' }), date });
  const connection = [`--address=${server?.url}`, `--fingerprint=${server?.fingerprint}`];
  const environment = { PVE_TOKEN: `hub@pve!hub=${secret}` };
  const init = ['init', '--yes', '--image=debian-13', `--mirror=${mirror.url}`, ...connection, ...flags];
  const outcomes = [
    await runHubInProcess(init, { ...session, environment }),
    await runHubInProcess(['family', 'build', 'debian-13'], session),
  ];
  expect(outcomes.filter(({ code }) => code !== 0)).toEqual([]);
  const close = async () => {
    await mirror.close();
    await simulator.close();
    await session.close();
  };
  return { session, simulator, mirror, close };
}

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startHub, type RunningHub } from '../../../cli/support.ts';
import { buildWorld } from '../../../features/replication/support/small-world.ts';

/** Administrator token. */
export const token = 'an-administrator-of-these-servers-alone';

/** Starts a simulator with enough replication work to outlast 100 kills, and writes its clusters file. */
export async function startSimulated(folder: string): Promise<RunningHub> {
  const world = buildWorld({ nodes: 12, local: 24, shared: 0 });
  writeFileSync(join(folder, 'world.json'), JSON.stringify(world));
  const args = ['--world', './world.json', '--speed', '20', '--write-clusters', 'clusters.json'];
  const simulator = startHub(['simulator', ...args], { folder });
  await simulator.waitFor(/fingerprint/);
  return simulator;
}

/** Starts the CLI server without waiting for it to listen. */
export function serve(folder: string): RunningHub {
  const environment = {
    API_TOKEN: token,
    DATABASE_URL: 'file:./hub.db',
    WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    REQUESTS_PER_MINUTE: '0',
    MUTATIONS_PER_MINUTE: '0',
    NODE_COMPILE_CACHE: join(folder, 'compiled'),
  };
  return startHub(['serve', '--port', '0', '--log-level', 'error', '--json'], { folder, environment });
}

/** Starts the server; resolves once it listens. */
export async function startServer(folder: string): Promise<{ hub: RunningHub; url: string }> {
  const hub = serve(folder);
  const [, url = ''] = await hub.waitFor(/^\{"url":"(.*)"\}$/);
  return { hub, url };
}

/** Sends a signal and waits for the process to exit. */
export async function end(hub: RunningHub, signal: NodeJS.Signals): Promise<void> {
  hub.kill(signal);
  await hub.ended;
}

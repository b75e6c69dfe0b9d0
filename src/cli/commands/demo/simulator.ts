import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { InvalidArgumentError, type Command } from 'commander';
import type { ClusterConfig } from '../../../config/config.ts';
import { reloadHint } from '../../../domain/reload.ts';
import { privateFileMode } from '../../../lib/file-permissions.ts';
import { parsePortArgument } from '../../arguments.ts';
import { waitForAbort, type CliContext } from '../../context.ts';
import { writeJson, writeLine } from '../../output/writer.ts';
import { createScaledClock } from './scaled-clock.ts';
import { simulatedClusterConfigs } from './simulated-config.ts';

interface SimulatorOptions {
  readonly port: number;
  readonly world: string;
  readonly speed: number;
  readonly writeClusters?: string;
  readonly json?: boolean;
}

const examples = `
Example: run the simulator in one terminal and the server in another
  template-hub simulator --world demo --speed 20 --write-clusters clusters.json
  template-hub serve
`;

export function registerSimulator(command: Command, context: CliContext): void {
  command
    .requiredOption(
      '--world <world>',
      'clusters to simulate: a YAML or JSON file, or one of the presets demo, small, classroom, two-sites, 32-nodes',
    )
    .option(
      '--port <number>',
      'first port to listen on (each cluster and then the mirror take the next port), or 0 for any free ports',
      parsePortArgument,
      0,
    )
    .option('--speed <factor>', 'simulation speed as a multiple of real time', parseSpeed, 1)
    .option('--write-clusters <file>', 'write a clusters file with credentials for the simulator')
    .option('--json', 'print the addresses of the simulated clusters as one line of JSON')
    .addHelpText('after', examples)
    .action((options: SimulatorOptions) => serveSimulator(options, context));
}

function parseSpeed(text: string): number {
  const speed = Number(text);
  if (speed > 0 && speed <= 1000) return speed;
  throw new InvalidArgumentError('Expected a positive number up to 1000.');
}

async function serveSimulator(options: SimulatorOptions, context: CliContext): Promise<void> {
  const { findWorld, readWorld } = await import('../../../simulator/world/schema.ts');
  const { startSimulator } = await import('../../../simulator/simulator.ts');
  const { startDemoMirror } = await import('./mirror.ts');
  const { random, folder, stdout } = context;
  const isName = /^[\w-]+$/.test(options.world);
  const world = await readWorld(isName ? findWorld(options.world) : resolve(folder, options.world));
  const clock = createScaledClock(context.clock, options.speed);
  const running = await startSimulator({ world, host: '127.0.0.1', port: options.port, clock, random });
  let mirror;
  try {
    const mirrorPort = options.port && options.port + running.addresses.length;
    mirror = await startDemoMirror(new Date(context.clock.now()), mirrorPort);
    if (options.writeClusters !== undefined) {
      const entries = simulatedClusterConfigs(world, running.addresses).map(toClusterEntry);
      writeFileSync(resolve(folder, options.writeClusters), `${JSON.stringify(entries, undefined, 2)}\n`, {
        mode: privateFileMode,
      });
    }
    const addresses = running.addresses.map(({ cluster, node, url, fingerprint }) => ({
      cluster,
      node,
      url,
      fingerprint,
    }));
    if (options.json) writeJson(stdout, { addresses, mirror: mirror.url });
    else {
      for (const { cluster, node, url, fingerprint } of addresses)
        writeLine(stdout, `${node ? `${cluster}/${node}` : cluster}  ${url}  fingerprint ${fingerprint}`);
      writeLine(stdout, `Debian 13 mirror  ${mirror.url}`);
      if (options.writeClusters !== undefined) writeLine(stdout, reloadHint);
    }
    await waitForAbort(context.signal);
  } finally {
    await mirror?.close();
    await running.close();
    // Simulated tasks would keep the process alive until they finish.
    clock.stop();
  }
}

/** Converts a cluster to a clusters file entry with plaintext credentials. */
function toClusterEntry({ id, name, host, port, user, password, token, tls }: ClusterConfig) {
  const fingerprint = tls.mode === 'fingerprint' ? tls.sha256 : undefined;
  return { id, name, host, port, user, password: password?.reveal(), token: token?.reveal(), fingerprint };
}

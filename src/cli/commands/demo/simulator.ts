import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { InvalidArgumentError, type Command } from 'commander';
import type { ClusterConfig } from '../../../config/config.ts';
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
Example: simulated clusters in one terminal, a server on them in another
  hub simulator --world demo --speed 20 --write-clusters clusters.json
  hub serve
`;

/** `hub simulator`: simulated clusters alone, for tests of other programs. */
export function registerSimulator(program: Command, surroundings: CliContext): void {
  program
    .command('simulator')
    .description('serve a simulated Proxmox VE over HTTPS on loopback')
    .requiredOption('--world <world>', 'a YAML or JSON file, or demo, small, classroom, two-sites, 32-nodes')
    .option(
      '--port <number>',
      'port of the first cluster, the next has the next; 0 for free ones',
      parsePortArgument,
      0,
    )
    .option('--speed <factor>', 'how many times faster time passes there', parseSpeed, 1)
    .option('--write-clusters <file>', 'write the clusters file that leads there, credentials included')
    .option('--json', 'say the addresses as one line of JSON')
    .addHelpText('after', examples)
    .action((options: SimulatorOptions) => serveSimulator(options, surroundings));
}

function parseSpeed(text: string): number {
  const speed = Number(text);
  if (speed > 0 && speed <= 1000) return speed;
  throw new InvalidArgumentError('It must be a number up to 1000.');
}

async function serveSimulator(options: SimulatorOptions, surroundings: CliContext): Promise<void> {
  const { findWorld, readWorld } = await import('../../../simulator/world/schema.ts');
  const { startSimulator } = await import('../../../simulator/simulator.ts');
  const { random, folder } = surroundings;
  const isName = /^[\w-]+$/.test(options.world);
  const world = await readWorld(isName ? findWorld(options.world) : resolve(folder, options.world));
  const clock = createScaledClock(surroundings.clock, options.speed);
  const running = await startSimulator({ world, host: '127.0.0.1', port: options.port, clock, random });
  try {
    if (options.writeClusters !== undefined) {
      const entries = simulatedClusterConfigs(world, running.addresses).map(toClusterEntry);
      writeFileSync(resolve(folder, options.writeClusters), `${JSON.stringify(entries, undefined, 2)}\n`, {
        mode: privateFileMode,
      });
    }
    printAddresses(running.addresses, options.json ?? false, surroundings);
    await waitForAbort(surroundings.signal);
  } finally {
    await running.close();
  }
}

/** A cluster as an entry of a clusters file. */
function toClusterEntry({ id, name, host, port, user, password, token, tls }: ClusterConfig) {
  const fingerprint = tls.mode === 'fingerprint' ? tls.sha256 : undefined;
  return { id, name, host, port, user, password: password?.reveal(), token: token?.reveal(), fingerprint };
}

interface Address {
  readonly cluster: string;
  readonly node?: string;
  readonly url: string;
  readonly fingerprint: string;
}

function printAddresses(addresses: readonly Address[], asJson: boolean, { stdout }: CliContext): void {
  const shown = addresses.map(({ cluster, node, url, fingerprint }) => ({ cluster, node, url, fingerprint }));
  if (asJson) return writeJson(stdout, { addresses: shown });
  for (const { cluster, node, url, fingerprint } of shown) {
    writeLine(stdout, `${node ? `${cluster}/${node}` : cluster}  ${url}  fingerprint ${fingerprint}`);
  }
}

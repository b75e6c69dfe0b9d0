import { Option, type Command } from 'commander';
import type { CliContext } from '../../context.ts';
import type { InitOptions } from './prompts.ts';

const help = `
Creates clusters.yaml or adds a cluster to the existing clusters file. Changes
nothing in Proxmox. With --yes or --paused there are no prompts, and the API
token is read from PVE_TOKEN or from the file named by PVE_TOKEN_FILE.

Examples:
  hub init
  PVE_TOKEN_FILE=token.txt hub init --id lab --address pve1.example.org \\
    --fingerprint AB:CD:... --template 'debian-*' --yes
`;

export function registerInit(program: Command, context: CliContext): void {
  program
    .command('init')
    .description('connect a Proxmox VE cluster with a guided setup')
    .option('--address <host>', 'host[:port] or URL of a node; separate several nodes with commas')
    .option('--fingerprint <sha256>', 'expected certificate fingerprint of each node')
    .option('--id <id>', 'ID for the cluster (default: cluster1, cluster2, ...)')
    .option('--template <name...>', 'names or patterns of the templates to replicate (default: all)')
    .option('--trusted-pool <pool...>', 'use only originals in these pools (default: any original)')
    .option(
      '--vmid-range <first-last>',
      'VMIDs for replicas (default: 90000-99999, if the datacenter allows it)',
    )
    .addOption(
      new Option(
        '--shared-storage <mode>',
        'whether to copy templates on shared storage; skipped by default',
      ).choices(['skip', 'replicate']),
    )
    .option('--network', 'let the packaged service accept connections from the network, with a new token')
    .option('--yes', 'accept the defaults and the plan')
    .option('--paused', 'accept the defaults, but pause replication')
    .option('--clusters <file>', 'clusters file (overrides CLUSTERS_FILE)')
    .addHelpText('after', help)
    .action(async (options: InitOptions) => {
      // Imported lazily so that other commands do not load the prompt library.
      const { runSetup } = await import('./setup.ts');
      await runSetup(options, context);
    });
}

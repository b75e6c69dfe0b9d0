import { Option, type Command } from 'commander';
import { defaultVmidRange } from '../../../domain/defaults.ts';
import { imagePresetNames } from '../../../features/families/index.ts';
import type { CliContext } from '../../context.ts';
import { createConnectionOption } from '../../help.ts';
import type { InitOptions } from './prompts.ts';

const help = `
Creates clusters.yaml or adds a cluster to the existing clusters file. For a
cluster that is already in the file, it adds cloud images, prepares classes or
replaces the API token. Cloud images are saved as families in the database.
Without --user and --ssh-key, they default to an existing family's login.
Changes nothing in Proxmox, but prints the commands that do. With --yes or
--paused there are no prompts, and the API token is read from PVE_TOKEN or from
the file named by PVE_TOKEN_FILE.

Examples:
  template-hub init
  template-hub init --address pve1 --image debian-13 --print-commands
  PVE_TOKEN_FILE=token.txt template-hub init --id lab --address pve1 \\
    --fingerprint AB:CD:... --image debian-13 --ssh-key admin.pub --yes
`;

export function registerInit(command: Command, context: CliContext): void {
  command
    .option('--address <host>', 'host[:port] or URL of a node; separate nodes of one cluster with commas')
    .option('--fingerprint <sha256>', 'expected certificate fingerprint of each node, unless it verifies')
    .option('--id <id>', 'ID for the cluster (default: its name in Proxmox)')
    .addOption(
      new Option('--use <goal...>', 'what to set up (default: templates)').choices([
        'templates',
        'images',
        'classes',
      ]),
    )
    .option('--print-commands', 'only print the Proxmox commands that create the API token')
    .addOption(
      new Option('--select-by <key>', 'how your tools find templates; by VMID by default').choices([
        'vmid',
        'name',
        'unique-name',
        'tag',
      ]),
    )
    .addOption(new Option('--image <preset...>', 'distributions to build').choices(imagePresetNames))
    .option('--mirror <url>', "replace the publisher's root URL of the distributions")
    .option('--user <name>', "login user of clones (default: the image's user)")
    .option('--ssh-key <key...>', "the user's public SSH keys, or their files")
    .option('--bridge <name>', 'network bridge of clones (default: vmbr0, if every node has it)')
    .option('--storage <name>', 'storage to build on (default: where the nodes keep their guests)')
    .option('--package <name...>', 'packages to install in the templates, such as qemu-guest-agent')
    .option('--template <name...>', 'names or patterns of the templates to replicate (default: all)')
    .option('--trusted-pool <pool...>', 'use only originals in these pools (default: permissions decide)')
    .option(
      '--vmid-range <first-last>',
      `VMIDs for replicas (default: ${defaultVmidRange.first}-${defaultVmidRange.last})`,
    )
    .addOption(
      new Option(
        '--shared-storage <mode>',
        'whether templates on shared storage get local replicas; skipped by default',
      ).choices(['skip', 'replicate']),
    )
    .option('--network', 'let the packaged service accept connections from the network')
    .option('--yes', 'accept the defaults and the plan')
    .option('--paused', 'accept the defaults, but pause replication')
    .addOption(createConnectionOption('--clusters <file>', 'clusters file (overrides CLUSTERS_FILE)'))
    .addHelpText('after', help)
    .action(async (options: InitOptions) => {
      // Imported lazily so that other commands do not load the prompt library.
      const { runSetup } = await import('./setup.ts');
      await runSetup(options, context);
    });
}

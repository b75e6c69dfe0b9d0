/** The part of the setup that makes the clones of a cloud image usable: guest agent, login and CPU count. */
import { defaultCores } from '../../../features/builds/index.ts';
import { imagePresets, type ImagePresetName } from '../../../features/families/index.ts';
import type { ObservedNode } from '../../../inventory/observation.ts';
import { printWarnings, promptChoice, type SetupContext } from './prompts.ts';

type NodeSize = Pick<ObservedNode, 'cpus'>;

/** Returns the most cores with which a VM starts on some node, if that is less than the default. */
export function limitCores(nodes: readonly NodeSize[]): number | undefined {
  const most = Math.max(0, ...nodes.map(({ cpus = 0 }) => cpus));
  return most > 0 && most < defaultCores ? most : undefined;
}

function lacksAgent(image: ImagePresetName): boolean {
  return !imagePresets[image].hasGuestAgent;
}

/** Asks about the guest agent and prints warnings. Returns a function that completes the `source` of a new family. */
export async function chooseVmDefaults(
  context: SetupContext,
  input: {
    images: readonly ImagePresetName[];
    nodes: readonly NodeSize[];
    sshKeys: string;
    isEmulated: boolean;
  },
): Promise<(source: { image: ImagePresetName; options?: object }) => object> {
  const { package: provided } = context.options;
  // The agent makes the build depend on the VM's network, so an unattended setup installs only what it is told to.
  const addsAgent =
    context.isInteractive &&
    provided === undefined &&
    input.images.some(lacksAgent) &&
    (await promptChoice(context, 'Install the guest agent, which reports IP addresses and shuts VMs down?', [
      [true, 'Yes (the build needs DHCP and access to the package mirrors)'],
      [false, 'No, leave the image as it is'],
    ]));
  const cores = limitCores(input.nodes);
  if (!input.sshKeys)
    printWarnings(context, [
      'The template will have no login, because cloud images have no password. Set a password or key in the Cloud-Init settings of each clone, or add a key later in the dashboard or with "template-hub family add <family> --ssh-key <key>".',
    ]);
  if (cores)
    printWarnings(context, [
      `No node has ${defaultCores} CPUs, so source.options.cores is set to ${cores} instead.`,
    ]);
  if (input.isEmulated)
    printWarnings(context, [
      'No node has hardware virtualization, so source.options.kvm is set to false. The template and its clones will run much more slowly.',
    ]);
  return (source) => ({
    ...source,
    options: { ...source.options, ...(cores && { cores }), ...(input.isEmulated && { kvm: false }) },
    packages: addsAgent && lacksAgent(source.image) ? ['qemu-guest-agent'] : provided,
  });
}

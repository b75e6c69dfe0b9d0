import type { Command } from 'commander';
import { graphql } from '../api/graphql.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/open-api.ts';
import { CommandFailed, UsageError } from '../cli-error.ts';
import { writeJson, writeLine } from '../output.ts';
import type { Surroundings } from '../surroundings.ts';

interface ResolveOptions extends ApiOptions {
  readonly node?: string;
  readonly cluster?: string;
}

const document = graphql(`
  query ($family: String!, $channel: String!, $node: String, $clusterId: String) {
    resolveTemplate(family: $family, channel: $channel, node: $node, clusterId: $clusterId) {
      family
      version
      vmid
      node
      clusterId
      reasonCode
      reason
    }
  }
`);

/** `hub template resolve`: the VMID to clone from, and nothing else. */
export function registerResolve(group: Command, surroundings: Surroundings): void {
  const resolve = group
    .command('resolve')
    .description('the VMID to clone from, and nothing else')
    .argument('<family@channel>', 'a family with a channel or a version; latest when there is none')
    .option('--node <name>', 'the node where the clone is to be')
    .option('--cluster <id>', 'its cluster')
    .addHelpText(
      'after',
      '\nExample:\n  qm clone $(hub template resolve ubuntu-24.04@stable --node pve3) 1234\n',
    );
  addApiOptions(resolve).action((name: string, options: ResolveOptions) =>
    printVmid(name, options, surroundings),
  );
}

async function printVmid(name: string, options: ResolveOptions, surroundings: Surroundings): Promise<void> {
  const { node, cluster: clusterId } = options;
  if (node === undefined && clusterId === undefined)
    throw new UsageError('say where the clone is to be: --node <name> or --cluster <id>');
  const [family = '', ...rest] = name.split('@');
  const channel = rest.join('@') || 'latest';
  const { resolveTemplate: found } = await withApi(options, surroundings, (api) =>
    api.ask(document, { family, channel, node, clusterId }),
  );
  if (found.vmid === null)
    throw new CommandFailed(found.reasonCode ?? 'TEMPLATE_NOT_FOUND', found.reason ?? 'there is none');
  if (options.json) writeJson(surroundings.stdout, found);
  else writeLine(surroundings.stdout, String(found.vmid));
}

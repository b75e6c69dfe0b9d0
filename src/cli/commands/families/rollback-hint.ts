/** A recovery promotes nothing, so its command says how a family's channels can return to the recovered version. */
import { mutate, type ApiClient } from '../../api/client.ts';
import { graphql, mutation } from '../../api/graphql.ts';
import { CommandFailed } from '../../errors.ts';

const versionDocument = graphql(`
  query ($clusterId: String!, $vmid: Int!) {
    template(clusterId: $clusterId, vmid: $vmid) {
      version {
        name
        family {
          name
          channels {
            name
          }
        }
      }
    }
  }
`);

const previewDocument = graphql(mutation('rollbackChannel', 'moved { toVersion }'));

/** Lists the `family rollback` commands that would move a channel to a template's version, as their dry runs show. */
export async function listRollbackCommands(
  api: ApiClient,
  original: { clusterId: string; vmid: number },
): Promise<string[]> {
  const { template } = await api.request(versionDocument, original);
  if (!template?.version) return [];
  const { name: version, family } = template.version;
  const commands = [];
  for (const { name: channel } of family.channels)
    if ((await previewRollback(api, family.name, channel)) === version)
      commands.push(`template-hub family rollback ${family.name} ${channel}`);
  return commands;
}

/** Returns the version that the channel would get, or undefined if the rollback would be refused. */
async function previewRollback(api: ApiClient, family: string, channel: string) {
  try {
    const { moved } = await mutate(api, previewDocument, { family, channel, dryRun: true });
    return moved?.toVersion;
  } catch (error) {
    if (error instanceof CommandFailed) return undefined;
    throw error;
  }
}

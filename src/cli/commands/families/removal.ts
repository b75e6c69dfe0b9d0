import type { Command } from 'commander';
import { lastCopiesCaution } from '../../../domain/last-copies.ts';
import { mutate, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, mutation } from '../../api/graphql.ts';
import { confirmByName, offer } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { createNote, styled } from '../../output/text.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { describeLostAliases } from './aliases.ts';

interface RemoveOptions extends ApiOptions {
  readonly deleteTemplates?: boolean;
  readonly yes?: boolean;
}

export function registerRemoveCommand(group: Command, context: CliContext): void {
  const command = group
    .command('remove')
    .description('remove a family and the names that it gives to templates')
    .argument('<family>', 'family name')
    .option('--delete-templates', 'also delete the templates that the family built')
    .option('--yes', 'skip confirmation (required without a terminal)');
  addApiOptions(command).action((name: string, options: RemoveOptions) =>
    withApi(options, { ...context, needsClusters: true }, (api) => removeFamily(api, name, options, context)),
  );
}

const removeDocument = graphql(mutation('deleteFamily', 'name'));
const buildsDocument = graphql('query ($name: String!) { family(name: $name) { digest builds { state } } }');

async function removeFamily(api: ApiClient, name: string, options: RemoveOptions, context: CliContext) {
  await mutate(api, removeDocument, { name, dryRun: true });
  const { family } = await api.request(buildsDocument, { name });
  const hasBuilt = family?.builds.some(({ state }) => state === 'SUCCEEDED' || state === 'BUILDING') ?? false;
  if (!options.json) writeBlocks(context, await describeLostAliases(api, name));
  const deleteTemplates =
    hasBuilt &&
    (options.deleteTemplates ?? (await offer('Also delete the templates that it built?', options, context)));
  if (deleteTemplates && !options.json)
    writeBlocks(context, [createNote(styled('yellow', '!'), `${lastCopiesCaution}.`)]);
  const action = `remove family ${name} and ${deleteTemplates ? 'delete the templates that it built' : 'keep its templates'}`;
  await confirmByName({ options, action, names: [name] }, context);
  await mutate(api, removeDocument, { name, deleteTemplates, expectedDigest: family?.digest });
  if (options.json) {
    writeJson(context.stdout, { name });
    return;
  }
  const lines = deleteTemplates
    ? [
        `Removed family ${name}.`,
        'The next run deletes the templates that it built, unless they are in use.',
        'To start it now, run: template-hub replicate run',
      ]
    : [
        `Removed family ${name}. Its templates were kept.`,
        ...(hasBuilt ? ['Those that it built are no longer updated or replicated.'] : []),
      ];
  writeBlocks(context, lines);
}

import type { Command } from 'commander';
import { latestChannel } from '../../../features/families/index.ts';
import { mutate, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, mutation, type InputOf, type ResultOf } from '../../api/graphql.ts';
import { confirmByName } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { createNote, styled } from '../../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../../output/writer.ts';
import { addWatchOptions, type WatchOptions } from '../replication/run-watcher.ts';
import { describeAlias, describeLostAliases, fetchChannel, waitForChannel } from './aliases.ts';

interface MoveOptions extends ApiOptions, WatchOptions {
  readonly wait?: boolean;
  readonly reason?: string;
  readonly yes?: boolean;
  readonly force?: boolean;
  readonly dryRun?: boolean;
}

/** Registers the `template-hub family` commands that change channels and revocations. */
export function registerReleaseCommands(group: Command, context: CliContext): void {
  const promote = group
    .command('promote')
    .description('point a release channel, such as stable, to a template version')
    .argument('<family>', 'family name')
    .argument('<version>', 'version to promote')
    .argument('<channel>', 'channel name, such as stable')
    .option('--force', 'promote even if the version is not ready')
    .option('--yes', 'create a new channel without confirmation');
  addWaitOptions(promote).action((family: string, version: string, channel: string, options: MoveOptions) => {
    const { force = false, reason, dryRun = false } = options;
    const input = { family, version, channel, force, reason, dryRun };
    return moveChannel(
      async (api) => {
        const expectedDigest = await confirmNewChannel(api, input, options, context);
        return mutate(api, promoteDocument, { ...input, expectedDigest });
      },
      options,
      context,
    );
  });
  const rollback = group
    .command('rollback')
    .description(
      'point a release channel back to its previous version; for latest, by revoking the current one',
    )
    .argument('<family>', 'family name')
    .argument('<channel>', 'channel name, such as latest')
    .option('--yes', 'roll back latest without confirmation');
  addWaitOptions(rollback).action((family: string, channel: string, options: MoveOptions) => {
    const input = { family, channel, reason: options.reason, dryRun: options.dryRun ?? false };
    const send = (api: ApiClient) =>
      channel === latestChannel
        ? rollbackLatest(api, family, options, context)
        : mutate(api, rollbackDocument, input);
    return moveChannel(send, options, context);
  });
  const remove = group
    .command('remove-channel')
    .description('remove a release channel')
    .argument('<family>', 'family name')
    .argument('<channel>', 'channel name');
  addMoveOptions(remove).action((family: string, channel: string, options: MoveOptions) => {
    const input = { family, channel, reason: options.reason, dryRun: options.dryRun ?? false };
    const message = `Channel ${family}@${channel} ${options.dryRun ? 'would be' : 'was'} removed.`;
    const send = async (api: ApiClient) => ({
      warnings: await describeLostAliases(api, family, channel),
      ...(await mutate(api, removeChannelDocument, input)),
    });
    return applyChange(send, message, options, context);
  });
  const revoke = group
    .command('revoke')
    .description('revoke a template version so that "template-hub template resolve" no longer returns it')
    .argument('<family>', 'family name')
    .argument('<version>', 'version to revoke');
  addMoveOptions(revoke).action((family: string, version: string, options: MoveOptions) =>
    revokeVersion({ family, version }, options, context),
  );
  const unrevoke = group
    .command('unrevoke')
    .description('undo the revocation of a version')
    .argument('<family>', 'family name')
    .argument('<version>', 'revoked version')
    .option('--dry-run', 'show the result without making changes');
  addApiOptions(unrevoke).action((family: string, version: string, options: MoveOptions) => {
    const input = { family, version, dryRun: options.dryRun };
    const message = `Version ${version} of ${family} ${options.dryRun ? 'would no longer be' : 'is no longer'} revoked.`;
    return applyChange((api) => mutate(api, unrevokeDocument, input), message, options, context);
  });
}

function addMoveOptions(command: Command): Command {
  return addApiOptions(
    command
      .option('--reason <text>', 'reason to record for this change')
      .option('--dry-run', 'show the result without making changes'),
  );
}

function addWaitOptions(command: Command): Command {
  command.option(
    '--wait',
    'create missing copies now and wait until every online node can clone the version',
  );
  return addMoveOptions(addWatchOptions(command));
}

const promoteDocument = graphql(
  mutation('promoteVersion', 'moved { family channel fromVersion toVersion } warnings'),
);
const rollbackDocument = graphql(
  mutation('rollbackChannel', 'moved { family channel fromVersion toVersion } warnings digest'),
);

const familyDocument = graphql('query ($name: String!) { family(name: $name) { digest channels { name } } }');

/**
 * Requires confirmation to create a channel, because a mistyped channel would exempt its version from
 * retention. The conventional name `stable` cannot be a typing error.
 *
 * @returns The digest of the family for which the user has confirmed.
 */
async function confirmNewChannel(
  api: ApiClient,
  input: InputOf<typeof promoteDocument>,
  options: MoveOptions,
  context: CliContext,
): Promise<string | undefined> {
  const { family: name, channel } = input;
  if (options.yes || options.dryRun || channel === 'stable') return undefined;
  await mutate(api, promoteDocument, { ...input, dryRun: true });
  const { family } = await api.request(familyDocument, { name });
  if (family?.channels.some((item) => item.name === channel)) return undefined;
  await confirmByName(
    { options, action: `create the new channel ${name}@${channel}`, names: [channel] },
    context,
  );
  return family?.digest;
}

async function rollbackLatest(api: ApiClient, family: string, options: MoveOptions, context: CliContext) {
  const input = { family, channel: latestChannel, reason: options.reason };
  const { moved, digest: expectedDigest } = await mutate(api, rollbackDocument, { ...input, dryRun: true });
  const version = moved?.fromVersion ?? '';
  const preview = await mutate(api, revokeDocument, {
    family,
    version,
    reason: 'Rolled back',
    expectedDigest,
    dryRun: true,
  });
  if (!options.json)
    writeBlocks(context, [
      `Rolling back revokes version ${version}.`,
      ...(await describeEffectOnLatest(api, family, preview)),
      ...describeDependents(family, preview.revocation),
    ]);
  if (!options.dryRun) {
    await confirmByName({ options, action: `revoke version ${version}`, names: [family] }, context);
    await mutate(api, rollbackDocument, { ...input, expectedDigest });
  }
  // The preview has shown the warnings.
  return { moved, warnings: [] };
}

function describeWarnings(warnings: readonly string[]): Block[] {
  return warnings.map((warning) => createNote(styled('yellow', '!'), warning));
}

async function moveChannel(
  send: (api: ApiClient) => Promise<Pick<ResultOf<typeof promoteDocument>['payload'], 'moved' | 'warnings'>>,
  options: MoveOptions,
  context: CliContext,
): Promise<void> {
  const { json, dryRun } = options;
  const runsJobs = options.wait && !dryRun;
  await withApi(options, { ...context, runsJobs, needsClusters: true }, async (api) => {
    const { moved, warnings } = await send(api);
    const { family = '', channel = '', fromVersion, toVersion } = moved ?? {};
    const before = fromVersion && fromVersion !== toVersion ? ` (was ${fromVersion})` : '';
    const result = `${family}@${channel} ${dryRun ? 'would point' : 'now points'} to ${toVersion}${before}.`;
    if (!json) writeBlocks(context, [result, ...describeWarnings(warnings)]);
    if (runsJobs) await waitForChannel(api, { family, channel }, { options, context });
    if (json) {
      writeJson(context.stdout, moved);
      return;
    }
    if (dryRun) return;
    writeBlocks(context, [
      ...(runsJobs ? [`Every online node can clone ${toVersion}.`] : []),
      ...describeAlias(await fetchChannel(api, { family, channel })),
    ]);
  });
}

const revokeDocument = graphql(
  mutation(
    'revokeVersion',
    'revocation { version from channels classIds } effect: revocation { movesLatest latestVersion } warnings digest',
  ),
);

async function revokeVersion(
  { family, version }: { family: string; version: string },
  options: MoveOptions,
  context: CliContext,
): Promise<void> {
  const input = { family, version, reason: options.reason ?? '', dryRun: options.dryRun ?? false };
  const { revocation } = await withApi(options, { ...context, needsClusters: true }, async (api) => {
    // An invalid request must fail before any effect is announced.
    const preview = await mutate(api, revokeDocument, { ...input, dryRun: true });
    if (!options.json) writeBlocks(context, await describeEffectOnLatest(api, family, preview));
    return mutate(api, revokeDocument, { ...input, expectedDigest: preview.digest });
  });
  if (options.json) {
    writeJson(context.stdout, revocation);
    return;
  }
  writeBlocks(context, [
    `Version ${version} of ${family} ${options.dryRun ? 'would be' : 'is'} revoked.`,
    ...describeDependents(family, revocation),
  ]);
}

async function describeEffectOnLatest(
  api: ApiClient,
  family: string,
  { effect, warnings }: ResultOf<typeof revokeDocument>['payload'],
): Promise<Block[]> {
  if (!effect?.movesLatest) return [];
  const { alias } = await fetchChannel(api, { family, channel: latestChannel });
  const name = alias ?? `${family}@${latestChannel}`;
  if (effect.latestVersion === null)
    return describeWarnings([`No earlier version is ready, so tools that clone ${name} will fail.`]);
  const subject = alias ? `The name ${alias}` : name;
  return [`${subject} returns to version ${effect.latestVersion}.`, ...describeWarnings(warnings)];
}

function describeDependents(
  family: string,
  revocation: ResultOf<typeof revokeDocument>['payload']['revocation'],
): Block[] {
  const { channels = [], classIds = [] } = revocation ?? {};
  return [
    ...channels.flatMap((channel) => [
      `Channel ${channel} still points to version ${revocation?.version}.`,
      `Run: template-hub family rollback ${family} ${channel}`,
    ]),
    ...(classIds.length === 0
      ? []
      : [`Classes created from version ${revocation?.version}: ${classIds.join(', ')}`]),
  ];
}

const unrevokeDocument = graphql(mutation('unrevokeVersion', 'name'));
const removeChannelDocument = graphql(mutation('removeChannel', 'name'));

async function applyChange(
  send: (api: ApiClient) => Promise<ResultOf<typeof unrevokeDocument>['payload'] & { warnings?: Block[] }>,
  message: string,
  options: ApiOptions,
  context: CliContext,
): Promise<void> {
  const payload = await withApi(options, { ...context, needsClusters: true }, send);
  if (options.json) writeJson(context.stdout, { name: payload.name });
  else writeBlocks(context, [message, ...(payload.warnings ?? [])]);
}

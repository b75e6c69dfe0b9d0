import type { Command } from 'commander';
import { graphql, type ResultOf } from '../api/graphql.ts';
import { refuseUserErrors, type HubApi } from '../api/hub-api.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/open-api.ts';
import { writeBlocks, writeJson } from '../output.ts';
import type { Surroundings } from '../surroundings.ts';

interface MoveOptions extends ApiOptions {
  readonly reason?: string;
  readonly force?: boolean;
  readonly dryRun?: boolean;
}

/** `hub family promote`, `rollback` and `revoke`. */
export function registerChannelMoves(group: Command, surroundings: Surroundings): void {
  const promote = group
    .command('promote')
    .description('point a channel to a version')
    .argument('<family>', 'name of the family')
    .argument('<version>', 'the version')
    .argument('<channel>', 'the channel, for example stable')
    .option('--force', 'also to a version that is not ready');
  addMoveOptions(promote).action((family: string, version: string, channel: string, options: MoveOptions) => {
    const input = { family, version, channel, force: options.force ?? false, ...toMoveInput(options) };
    return move((api) => api.ask(promoteDocument, { input }), { options, surroundings });
  });
  const rollback = group
    .command('rollback')
    .description('point a channel to what it pointed to before')
    .argument('<family>', 'name of the family')
    .argument('<channel>', 'the channel');
  addMoveOptions(rollback).action((family: string, channel: string, options: MoveOptions) =>
    move((api) => api.ask(rollbackDocument, { input: { family, channel, ...toMoveInput(options) } }), {
      options,
      surroundings,
    }),
  );
  const revoke = group
    .command('revoke')
    .description('revoke a version: nobody is given it any more')
    .argument('<family>', 'name of the family')
    .argument('<version>', 'the version');
  addMoveOptions(revoke).action((family: string, version: string, options: MoveOptions) =>
    revokeVersion({ family, version }, options, surroundings),
  );
}

function addMoveOptions(command: Command): Command {
  return addApiOptions(
    command.option('--reason <text>', 'why').option('--dry-run', 'only say what would be done'),
  );
}

const promoteDocument = graphql(`
  mutation ($input: PromoteVersionInput!) {
    payload: promoteVersion(input: $input) {
      moved {
        family
        channel
        fromVersion
        toVersion
      }
      userErrors {
        code
        message
      }
    }
  }
`);

const rollbackDocument = graphql(`
  mutation ($input: RollbackChannelInput!) {
    payload: rollbackChannel(input: $input) {
      moved {
        family
        channel
        fromVersion
        toVersion
      }
      userErrors {
        code
        message
      }
    }
  }
`);

function toMoveInput({ reason, dryRun = false }: MoveOptions) {
  return { reason, dryRun };
}

async function move(
  send: (api: HubApi) => Promise<ResultOf<typeof promoteDocument>>,
  { options, surroundings }: { options: MoveOptions; surroundings: Surroundings },
): Promise<void> {
  const { payload } = await withApi(options, { ...surroundings, deciding: true }, send);
  refuseUserErrors(payload.userErrors);
  if (options.json) return writeJson(surroundings.stdout, payload.moved);
  const { family, channel, fromVersion, toVersion } = payload.moved ?? {};
  const before = fromVersion ? ` (was ${fromVersion})` : '';
  writeBlocks(surroundings, [
    `${family}@${channel} ${options.dryRun ? 'would be' : 'is'} ${toVersion}${before}.`,
  ]);
}

async function revokeVersion(
  about: { family: string; version: string },
  options: MoveOptions,
  surroundings: Surroundings,
): Promise<void> {
  const document = graphql(`
    mutation ($input: RevokeVersionInput!) {
      payload: revokeVersion(input: $input) {
        revocation {
          version
          from
          channels
          classIds
        }
        userErrors {
          code
          message
        }
      }
    }
  `);
  const input = { ...about, reason: options.reason ?? '', dryRun: options.dryRun ?? false };
  const { payload } = await withApi(options, { ...surroundings, deciding: true }, (api) =>
    api.ask(document, { input }),
  );
  refuseUserErrors(payload.userErrors);
  if (options.json) return writeJson(surroundings.stdout, payload.revocation);
  const { channels = [], classIds = [] } = payload.revocation ?? {};
  const { family, version } = about;
  writeBlocks(surroundings, [
    `Version ${version} of ${family} ${options.dryRun ? 'would be' : 'is'} revoked.`,
    ...channels.map(
      (channel) => `${channel} points to it: move it with hub family rollback ${family} ${channel}`,
    ),
    ...(classIds.length === 0 ? [] : [`Classes were made from it: ${classIds.join(', ')}`]),
  ]);
}

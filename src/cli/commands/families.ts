import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { z } from 'zod';
import { describeError } from '../../lib/hub-error.ts';
import { throwOnUserErrors, type ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { formatEnum } from '../output/format.ts';
import { createTable, toDateCell } from '../output/table.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

interface SaveOptions extends ApiOptions {
  readonly dryRun?: boolean;
}

/** `hub family …`: lines of templates, their versions and channels. */
export function registerFamily(program: Command, surroundings: CliContext): void {
  const group = program.command('family').description('lines of templates, their versions and channels');
  addApiOptions(group.command('list').description('all families')).action((options: ApiOptions) =>
    printFamilies(options, surroundings),
  );
  const show = group
    .command('show')
    .description('the versions and channels of a family')
    .argument('<family>', 'its name');
  addApiOptions(show).action((name: string, options: ApiOptions) => printFamily(name, options, surroundings));
  const save = group
    .command('save')
    .description('make a family, or change the one of its name')
    .argument('<file>', 'JSON in the form of the clusters file')
    .option('--dry-run', 'only show what would belong to it');
  addApiOptions(save).action((file: string, options: SaveOptions) => saveFamily(file, options, surroundings));
  const remove = group
    .command('remove')
    .description('forget a family with its versions and channels; its templates stay')
    .argument('<family>', 'its name');
  addApiOptions(remove).action((name: string, options: ApiOptions) =>
    removeFamily(name, options, surroundings),
  );
  registerChannelCommands(group, surroundings);
}

async function printFamilies(options: ApiOptions, surroundings: CliContext): Promise<void> {
  const document = graphql(
    `
      {
        families {
          ...FamilyFields
        }
      }
    `,
    [familyFields],
  );
  const { families } = await withApi(options, surroundings, (api) => api.request(document, {}));
  if (options.json) writeJson(surroundings.stdout, families);
  else writeBlocks(surroundings, describeFamilies(families));
}

async function printFamily(name: string, options: ApiOptions, surroundings: CliContext): Promise<void> {
  const { family } = await withApi(options, surroundings, (api) => api.request(familyDocument, { name }));
  if (!family)
    throw new CommandFailed('FAMILY_NOT_FOUND', `there is no family ${name}; see: hub family list`);
  if (options.json) writeJson(surroundings.stdout, family);
  else writeBlocks(surroundings, describeFamilyDetails(family));
}

const removesOriginalsSchema = z.object({ removeOriginals: z.literal(true) });
const removalNote =
  'Originals of its retired versions are removed, each after some days: hub replicate plan names them.';

async function saveFamily(file: string, options: SaveOptions, surroundings: CliContext): Promise<void> {
  const input = { rules: readRules(resolve(surroundings.folder, file)), dryRun: options.dryRun ?? false };
  const document = graphql(`
    mutation ($input: SaveFamilyInput!) {
      payload: saveFamily(input: $input) {
        members {
          clusterId
          vmid
          name
          version
          keptBy
        }
        userErrors {
          code
          message
        }
      }
    }
  `);
  const { payload } = await withApi(options, { ...surroundings, needsClusters: true }, (api) =>
    api.request(document, { input }),
  );
  throwOnUserErrors(payload.userErrors);
  const found = payload.members ?? [];
  if (options.json) return writeJson(surroundings.stdout, found);
  const rows = found.map(({ version, name, vmid, clusterId, keptBy }) => [
    version ?? (keptBy === null ? 'none' : `kept by ${keptBy}`),
    name,
    vmid,
    clusterId,
  ]);
  writeBlocks(surroundings, [
    found.length === 0
      ? 'No original belongs to it.'
      : createTable(['version', 'name', 'vmid', 'cluster'], rows),
    ...(removesOriginalsSchema.safeParse(JSON.parse(input.rules)).success ? [removalNote] : []),
    ...(options.dryRun ? ['Nothing was stored.'] : []),
  ]);
}

/** @throws {CommandFailed} */
function readRules(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (error) {
    throw new CommandFailed('FILE_UNREADABLE', describeError(error), { cause: error });
  }
}

async function removeFamily(name: string, options: ApiOptions, surroundings: CliContext): Promise<void> {
  const document = graphql(`
    mutation ($input: RemoveFamilyInput!) {
      payload: removeFamily(input: $input) {
        name
        userErrors {
          code
          message
        }
      }
    }
  `);
  const { payload } = await withApi(options, { ...surroundings, needsClusters: true }, (api) =>
    api.request(document, { input: { name } }),
  );
  throwOnUserErrors(payload.userErrors);
  if (options.json) writeJson(surroundings.stdout, { name });
  else writeBlocks(surroundings, [`The family ${name} is forgotten; its templates stay.`]);
}

interface MoveOptions extends ApiOptions {
  readonly reason?: string;
  readonly force?: boolean;
  readonly dryRun?: boolean;
}

/** `hub family promote`, `rollback` and `revoke`. */
function registerChannelCommands(group: Command, surroundings: CliContext): void {
  const promote = group
    .command('promote')
    .description('point a channel to a version')
    .argument('<family>', 'name of the family')
    .argument('<version>', 'the version')
    .argument('<channel>', 'the channel, for example stable')
    .option('--force', 'also to a version that is not ready');
  addMoveOptions(promote).action((family: string, version: string, channel: string, options: MoveOptions) => {
    const input = { family, version, channel, force: options.force ?? false, ...toMoveInput(options) };
    return moveChannel((api) => api.request(promoteDocument, { input }), { options, surroundings });
  });
  const rollback = group
    .command('rollback')
    .description('point a channel to what it pointed to before')
    .argument('<family>', 'name of the family')
    .argument('<channel>', 'the channel');
  addMoveOptions(rollback).action((family: string, channel: string, options: MoveOptions) =>
    moveChannel(
      (api) => api.request(rollbackDocument, { input: { family, channel, ...toMoveInput(options) } }),
      {
        options,
        surroundings,
      },
    ),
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

async function moveChannel(
  send: (api: ApiClient) => Promise<ResultOf<typeof promoteDocument>>,
  { options, surroundings }: { options: MoveOptions; surroundings: CliContext },
): Promise<void> {
  const { payload } = await withApi(options, { ...surroundings, needsClusters: true }, send);
  throwOnUserErrors(payload.userErrors);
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
  surroundings: CliContext,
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
  const { payload } = await withApi(options, { ...surroundings, needsClusters: true }, (api) =>
    api.request(document, { input }),
  );
  throwOnUserErrors(payload.userErrors);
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

/** What commands ask of a family. */
const familyFields = graphql(`
  fragment FamilyFields on Family {
    name
    isInFile
    remarks
    channels {
      name
      version
      movedAt
    }
  }
`);

export const familyDocument = graphql(
  `
    query ($name: String!) {
      family(name: $name) {
        ...FamilyFields
        versions {
          name
          state
          readySince
          revokedReason
          clones {
            clusterId
            vmid
            node
            name
            linked
          }
          originals {
            vmid
            clusterId
            node
          }
        }
      }
    }
  `,
  [familyFields],
);

export type FamilyView = NonNullable<ResultOf<typeof familyDocument>['family']>;

/** Families for people: a table with where their channels point. */
function describeFamilies(families: readonly Omit<FamilyView, 'versions'>[]): Block[] {
  if (families.length === 0) return ['There are no families. Make one: hub family save <file>'];
  const rows = families.map(({ name, channels }) => [
    name,
    channels.map((channel) => `${channel.name} ${channel.version ?? '–'}`).join(', '),
  ]);
  return [createTable(['family', 'channels'], rows)];
}

/** A family for people: its versions, the newest first, with the channels that point to them. */
function describeFamilyDetails({ channels, versions, remarks }: FamilyView): Block[] {
  if (versions.length === 0) return ['It has no versions yet.', ...remarks];
  const rows = versions.map(({ name, state, readySince, revokedReason, originals }) => [
    name,
    revokedReason === null ? formatEnum(state) : `${formatEnum(state)}: ${revokedReason}`,
    toDateCell(readySince),
    channels.flatMap((channel) => (channel.version === name ? channel.name : [])).join(', '),
    originals.map(({ vmid, clusterId }) => `${vmid} in ${clusterId}`).join(', '),
  ]);
  return [
    createTable(['version', 'state', 'ready since', 'channels', 'originals'], rows),
    ...describeRevokedClones(versions),
    ...remarks,
  ];
}

/** What still runs on versions that were revoked. */
function describeRevokedClones(versions: FamilyView['versions']): Block[] {
  const rows = versions.flatMap(({ name: version, clones }) =>
    clones.map(({ vmid, name, node, clusterId, linked }) => [
      vmid,
      name,
      `${node} in ${clusterId}`,
      version,
      linked ? 'linked' : 'full, or not told',
    ]),
  );
  if (rows.length === 0) return [];
  return [
    'Cloned from versions that were revoked:',
    createTable(['vmid', 'name', 'node', 'version', 'clone'], rows),
  ];
}

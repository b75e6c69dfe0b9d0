import type { Command } from 'commander';
import { z } from 'zod';
import { throwOnUserErrors } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { formatEnum } from '../output/format.ts';
import { createTable, toDateCell } from '../output/table.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';
import { readRulesFile } from '../rules.ts';
import { registerReleaseCommands } from './releases.ts';

interface SaveOptions extends ApiOptions {
  readonly dryRun?: boolean;
}

export function registerFamily(program: Command, context: CliContext): void {
  const group = program.command('family').description('manage template families, versions and channels');
  addApiOptions(group.command('list').description('list families')).action((options: ApiOptions) =>
    printFamilies(options, context),
  );
  const show = group
    .command('show')
    .description("show a family's versions and channels")
    .argument('<family>', 'family name');
  addApiOptions(show).action((name: string, options: ApiOptions) => printFamily(name, options, context));
  const save = group
    .command('save')
    .description('create or update a family')
    .argument('<file>', 'YAML or JSON family definition, as in the clusters file')
    .option('--dry-run', 'show the matching templates without saving the family');
  addApiOptions(save).action((file: string, options: SaveOptions) => saveFamily(file, options, context));
  const remove = group
    .command('remove')
    .description('remove a template family without deleting its templates')
    .argument('<family>', 'family name');
  addApiOptions(remove).action((name: string, options: ApiOptions) => removeFamily(name, options, context));
  registerReleaseCommands(group, context);
}

async function printFamilies(options: ApiOptions, context: CliContext): Promise<void> {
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
  const { families } = await withApi(options, context, (api) => api.request(document, {}));
  if (options.json) writeJson(context.stdout, families);
  else writeBlocks(context, describeFamilies(families));
}

async function printFamily(name: string, options: ApiOptions, context: CliContext): Promise<void> {
  const { family } = await withApi(options, context, (api) => api.request(familyDocument, { name }));
  if (!family) throw new CommandFailed('FAMILY_NOT_FOUND', `Family ${name} not found. See: hub family list`);
  if (options.json) writeJson(context.stdout, family);
  else writeBlocks(context, describeFamilyDetails(family));
}

const removesOriginalsSchema = z.object({ removeOriginals: z.literal(true) });
const removalNote =
  'Originals of retired versions will be removed after a grace period. See: hub replicate plan';

async function saveFamily(file: string, options: SaveOptions, context: CliContext): Promise<void> {
  const rules = await readRulesFile(file, 'INVALID_INPUT', context);
  const input = { rules: JSON.stringify(rules), dryRun: options.dryRun ?? false };
  const document = graphql(`
    mutation ($input: SaveFamilyInput!) {
      payload: saveFamily(input: $input) {
        members {
          clusterId
          vmid
          name
          version
          claimedBy
        }
        userErrors {
          code
          message
        }
      }
    }
  `);
  const { payload } = await withApi(options, { ...context, needsClusters: true }, (api) =>
    api.request(document, { input }),
  );
  throwOnUserErrors(payload.userErrors);
  const found = payload.members ?? [];
  if (options.json) return writeJson(context.stdout, found);
  const rows = found.map(({ version, name, vmid, clusterId, claimedBy }) => [
    version ?? (claimedBy === null ? 'none' : `claimed by ${claimedBy}`),
    name,
    vmid,
    clusterId,
  ]);
  writeBlocks(context, [
    found.length === 0
      ? 'No original templates match this family.'
      : createTable(['version', 'name', 'vmid', 'cluster'], rows),
    ...(removesOriginalsSchema.safeParse(rules).success ? [removalNote] : []),
    ...(options.dryRun ? ['Nothing was saved (--dry-run).'] : []),
  ]);
}

async function removeFamily(name: string, options: ApiOptions, context: CliContext): Promise<void> {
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
  const { payload } = await withApi(options, { ...context, needsClusters: true }, (api) =>
    api.request(document, { input: { name } }),
  );
  throwOnUserErrors(payload.userErrors);
  if (options.json) writeJson(context.stdout, { name });
  else writeBlocks(context, [`Removed family ${name}. Its templates were kept.`]);
}

const familyFields = graphql(`
  fragment FamilyFields on Family {
    name
    managedByConfig
    warnings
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
          blockers {
            clusterId
            node
            reason
          }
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
            placements {
              node
              status
            }
          }
        }
      }
    }
  `,
  [familyFields],
);

export type FamilyView = NonNullable<ResultOf<typeof familyDocument>['family']>;

function describeFamilies(families: readonly Omit<FamilyView, 'versions'>[]): Block[] {
  if (families.length === 0) return ['No families found. Create one with: hub family save <file>'];
  const rows = families.map(({ name, channels }) => [
    name,
    channels.map((channel) => `${channel.name} ${channel.version ?? '–'}`).join(', '),
  ]);
  return [createTable(['family', 'channels'], rows)];
}

function isCopying({ placements }: FamilyView['versions'][number]['originals'][number]): boolean {
  return placements.some(({ status }) => status === 'IN_PROGRESS');
}

/** Formats a table of a family's versions and their channels, newest version first. */
function describeFamilyDetails({ channels, versions, warnings }: FamilyView): Block[] {
  if (versions.length === 0) return ['This family has no versions yet.', ...warnings];
  const rows = versions.map(({ name, state, readySince, revokedReason, originals }) => [
    name,
    // A version is also REPLICATING while it waits for the next run.
    (state === 'REPLICATING' && !originals.some(isCopying) ? 'pending' : formatEnum(state)) +
      (revokedReason === null ? '' : `: ${revokedReason}`),
    toDateCell(readySince),
    channels.flatMap((channel) => (channel.version === name ? channel.name : [])).join(', '),
    originals.map(({ vmid, clusterId }) => `${vmid} in ${clusterId}`).join(', '),
  ]);
  return [
    createTable(['version', 'state', 'ready since', 'channels', 'originals'], rows),
    ...versions.flatMap(({ name, blockers }) =>
      blockers.map(
        ({ clusterId, node, reason }) =>
          `Version ${name} is not ready ${node === null ? '' : `on ${node} `}in ${clusterId}: ${reason}`,
      ),
    ),
    ...describeRevokedClones(versions),
    ...warnings,
  ];
}

/** Lists the guests that were cloned from revoked versions. */
function describeRevokedClones(versions: FamilyView['versions']): Block[] {
  const rows = versions.flatMap(({ name: version, clones }) =>
    clones.map(({ vmid, name, node, clusterId, linked }) => [
      vmid,
      name,
      `${node} in ${clusterId}`,
      version,
      linked ? 'linked' : 'full or unknown',
    ]),
  );
  if (rows.length === 0) return [];
  return [
    'Guests cloned from revoked versions:',
    createTable(['vmid', 'name', 'node', 'version', 'clone'], rows),
  ];
}

import { dirname, resolve } from 'node:path';
import type { Command } from 'commander';
import { stringify } from 'yaml';
import { z } from 'zod';
import { inlineCloudConfig } from '../../../config/families.ts';
import { parseFamilyOffline, type FamilySpec } from '../../../features/families/index.ts';
import { describeError } from '../../../lib/hub-error.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, type ResultOf } from '../../api/graphql.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { formatExamples } from '../../help.ts';
import { getStateLabel } from '../../output/format.ts';
import { createTable, toDateCell } from '../../output/table.ts';
import { writeBlocks, writeJson, writeLine, type Block } from '../../output/writer.ts';
import { readRulesFile } from '../../rules.ts';
import { describeEffects } from '../effects.ts';
import { aliasFields, describeAlias } from './aliases.ts';
import {
  buildFields,
  describeBuilds,
  describeProvenance,
  describeSource,
  formatImageAge,
  formatLastCheck,
  sourceFields,
} from './build-view.ts';
import { registerBuildCommands } from './builds.ts';
import { fetchDefinition, requestSave } from './definitions.ts';
import { registerReleaseCommands } from './releases.ts';
import { registerRemoveCommand } from './removal.ts';

interface SaveOptions extends ApiOptions {
  readonly dryRun?: boolean;
}

export function registerFamily(group: Command, context: CliContext): void {
  addApiOptions(group.command('list').description('list families')).action((options: ApiOptions) =>
    printFamilies(options, context),
  );
  const show = group
    .command('show')
    .description("show a family's versions, channels and builds")
    .argument('<family>', 'family name')
    .option('--definition', 'print only the settings, as YAML that "family save" accepts')
    .addHelpText('after', formatExamples('family show debian-13'));
  addApiOptions(show).action((name: string, options: ApiOptions & { definition?: boolean }) =>
    (options.definition ? printDefinition : printFamily)(name, options, context),
  );
  registerBuildCommands(group, context);
  const save = group
    .command('save')
    .description('create families, or replace all their settings')
    .argument('<file>', 'YAML or JSON: one family, a list, or a "families" section')
    .option('--dry-run', 'show the matching templates without saving the family');
  addApiOptions(save).action((file: string, options: SaveOptions) => saveFamily(file, options, context));
  registerRemoveCommand(group, context);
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
  const { families } = await withApi(options, context, async (api) => {
    // Teachers may read only the channels of a family.
    const { viewer } = await api.request(graphql('{ viewer { role } }'), {});
    return viewer.role === 'TEACHER'
      ? api.request(graphql('{ families { name channels { name version } } }'), {})
      : api.request(document, {});
  });
  if (options.json) writeJson(context.stdout, families);
  else writeBlocks(context, describeFamilies(families, context.clock.now()));
}

async function printFamily(name: string, options: ApiOptions, context: CliContext): Promise<void> {
  const { family } = await withApi(options, context, (api) => api.request(familyDocument, { name }));
  if (!family) throw notFoundError(name);
  if (options.json) writeJson(context.stdout, family);
  else writeBlocks(context, describeFamily(family, context.clock.now()));
}

async function printDefinition(name: string, options: ApiOptions, context: CliContext): Promise<void> {
  const definition = await withApi(options, context, (api) => fetchDefinition(api, name));
  if (!definition) throw notFoundError(name);
  if (options.json) writeJson(context.stdout, definition);
  else
    for (const line of stringify(definition, { lineWidth: 0 }).trimEnd().split('\n'))
      writeLine(context.stdout, line);
}

function notFoundError(name: string): CommandFailed {
  return new CommandFailed('FAMILY_NOT_FOUND', `Family ${name} not found. See: template-hub family list`);
}

const sectionSchema = z.object({ families: z.array(z.unknown()).nullable() });
const removalNote = [
  'Originals of retired versions will be removed after a grace period.',
  'See: template-hub replicate plan',
];

async function readFamilies(file: string, context: CliContext): Promise<unknown[]> {
  const rules = await readRulesFile(file, 'INVALID_INPUT', context);
  const section = sectionSchema.safeParse(rules).data;
  const families = section ? (section.families ?? []) : [rules].flat();
  if (families.length === 0) throw new CommandFailed('INVALID_INPUT', `${file} defines no family.`);
  try {
    return families.map((family) => inlineCloudConfig(family, dirname(resolve(context.folder, file))));
  } catch (error) {
    const message = `source.cloudConfig.file: ${describeError(error)}`;
    throw new CommandFailed('FILE_UNREADABLE', message, { cause: error });
  }
}

async function saveFamily(file: string, options: SaveOptions, context: CliContext): Promise<void> {
  const families = await readFamilies(file, context);
  await withApi(options, { ...context, needsClusters: true }, async (api) => {
    // A mistake in a later family must not leave the file half applied.
    for (const family of families.slice(1)) await requestSave(api, family, true);
    const members = [];
    for (const family of families) {
      const found = await requestSave(api, family, options.dryRun);
      members.push(...found.members);
      if (!options.json) writeBlocks(context, describeSaved(parseFamilyOffline(family), found, options));
    }
    if (options.json) writeJson(context.stdout, members);
  });
}

function describeSaved(
  family: FamilySpec,
  { members, effects }: Awaited<ReturnType<typeof requestSave>>,
  { dryRun }: SaveOptions,
): Block[] {
  const rows = members.map(({ version, name, vmid, clusterId, claimedBy }) => [
    version ?? (claimedBy === null ? 'none' : `claimed by ${claimedBy}`),
    name,
    vmid,
    clusterId,
  ]);
  const none = family.source
    ? 'This family has no versions yet.'
    : 'No original templates match this family.';
  return [
    members.length === 0 ? none : createTable(['version', 'name', 'vmid', 'cluster'], rows),
    ...(family.removeOriginals ? removalNote : []),
    ...describeEffects(effects),
    dryRun ? 'Nothing was saved (--dry-run).' : `Saved family ${family.name}.`,
    ...(family.source && !dryRun ? [`To build it now, run: template-hub family build ${family.name}`] : []),
  ];
}

const familyFields = graphql(
  `
    fragment FamilyFields on Family {
      name
      managedByConfig
      warnings
      channels {
        name
        version
        alias
        movedAt
      }
      source {
        ...SourceFields
      }
    }
  `,
  [sourceFields],
);

export const familyDocument = graphql(
  `
    query ($name: String!) {
      family(name: $name) {
        ...FamilyFields
        channels {
          ...AliasFields
        }
        builds {
          ...BuildFields
        }
        versions {
          name
          state
          readySince
          revokedReason
          provenance {
            ...BuildFields
          }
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
  [familyFields, aliasFields, buildFields],
);

export type FamilyView = NonNullable<ResultOf<typeof familyDocument>['family']>;

interface FamilySummary extends Pick<FamilyView, 'name'>, Partial<Pick<FamilyView, 'source'>> {
  readonly channels: readonly { name: string; version: string | null }[];
}

function describeFamilies(families: readonly FamilySummary[], now: number): Block[] {
  if (families.length === 0)
    return [
      'No families found. To create one, run either command:',
      '  template-hub family add <family> --image <preset>',
      '  template-hub family save <file>',
    ];
  const rows = families.map(({ name, channels, source }) => [
    name,
    channels.map((channel) => `${channel.name} ${channel.version ?? '–'}`).join(', '),
    // A URL is too long for the table.
    source?.image.includes('/') ? 'custom' : source?.image,
    source && formatImageAge(source, now),
    source && formatLastCheck(source, now),
  ]);
  return [createTable(['family', 'channels', 'source', 'image age', 'last check'], rows)];
}

function isCopying({ placements }: FamilyView['versions'][number]['originals'][number]): boolean {
  return placements.some(({ status }) => status === 'IN_PROGRESS');
}

function describeFamily(family: FamilyView, now: number): Block[] {
  const { source, builds, versions, channels } = family;
  return [
    ...(source ? [...describeSource(source, now), ''] : []),
    ...describeVersions(family),
    ...channels.flatMap(describeAlias),
    ...describeBuilds(builds),
    // Retired versions accumulate. The JSON output has their provenance.
    ...versions.flatMap(({ provenance, originals }) =>
      provenance && originals.length > 0 ? describeProvenance(provenance) : [],
    ),
  ];
}

/** Formats a table of a family's versions and their channels, newest version first. */
function describeVersions({ channels, versions, warnings }: FamilyView): Block[] {
  if (versions.length === 0) return ['This family has no versions yet.', ...warnings];
  const rows = versions.map(({ name, state, readySince, revokedReason, originals }) => [
    name,
    // A version is also REPLICATING while it waits for the next run.
    (state === 'REPLICATING' && !originals.some(isCopying) ? 'pending' : getStateLabel(state)) +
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

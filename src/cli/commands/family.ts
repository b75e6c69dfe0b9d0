import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { z } from 'zod';
import { graphql } from '../api/graphql.ts';
import { describeError } from '../../lib/hub-error.ts';
import { refuseUserErrors } from '../api/hub-api.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/open-api.ts';
import { CommandFailed } from '../cli-error.ts';
import { describeFamilies, familyDocument, familyFields, tellFamily } from '../families.ts';
import { writeBlocks, writeJson } from '../output.ts';
import { makeTable } from '../output/table.ts';
import type { Surroundings } from '../surroundings.ts';
import { registerChannelMoves } from './family-channel.ts';

interface SaveOptions extends ApiOptions {
  readonly dryRun?: boolean;
}

/** `hub family …`: lines of templates, their versions and channels. */
export function registerFamily(program: Command, surroundings: Surroundings): void {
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
  registerChannelMoves(group, surroundings);
}

async function printFamilies(options: ApiOptions, surroundings: Surroundings): Promise<void> {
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
  const { families } = await withApi(options, surroundings, (api) => api.ask(document, {}));
  if (options.json) writeJson(surroundings.stdout, families);
  else writeBlocks(surroundings, describeFamilies(families));
}

async function printFamily(name: string, options: ApiOptions, surroundings: Surroundings): Promise<void> {
  const { family } = await withApi(options, surroundings, (api) => api.ask(familyDocument, { name }));
  if (!family)
    throw new CommandFailed('FAMILY_NOT_FOUND', `there is no family ${name}; see: hub family list`);
  if (options.json) writeJson(surroundings.stdout, family);
  else writeBlocks(surroundings, tellFamily(family));
}

const removing = z.object({ removeOriginals: z.literal(true) });
const removalNote =
  'Originals of its retired versions are removed, each after some days: hub replicate plan names them.';

async function saveFamily(file: string, options: SaveOptions, surroundings: Surroundings): Promise<void> {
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
  const { payload } = await withApi(options, { ...surroundings, deciding: true }, (api) =>
    api.ask(document, { input }),
  );
  refuseUserErrors(payload.userErrors);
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
      : makeTable(['version', 'name', 'vmid', 'cluster'], rows),
    ...(removing.safeParse(JSON.parse(input.rules)).success ? [removalNote] : []),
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

async function removeFamily(name: string, options: ApiOptions, surroundings: Surroundings): Promise<void> {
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
  const { payload } = await withApi(options, { ...surroundings, deciding: true }, (api) =>
    api.ask(document, { input: { name } }),
  );
  refuseUserErrors(payload.userErrors);
  if (options.json) writeJson(surroundings.stdout, { name });
  else writeBlocks(surroundings, [`The family ${name} is forgotten; its templates stay.`]);
}

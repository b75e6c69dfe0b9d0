import type { Command } from 'commander';
import { didYouMean } from '../../../lib/suggestions.ts';
import { collectPages, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql } from '../../api/graphql.ts';
import { parsePositiveInt } from '../../arguments.ts';
import { CommandFailed, UsageError } from '../../errors.ts';

export const teacherAccessOption = [
  '--teacher-access <id>',
  'Proxmox user (name@realm) or group with access to all VMs of the class',
] as const;

export const dhcpOption = ['--dhcp', "use DHCP instead of the template's static IP addresses"] as const;

/** Adds a subcommand whose first argument is a class. */
export function addClassCommand(group: Command, name: string, description: string): Command {
  return addApiOptions(group.command(name).description(description).argument('<class>', 'class name or ID'));
}

export function collectNumbers(text: string, before: readonly number[] | undefined): number[] {
  return [...(before ?? []), parsePositiveInt(text)];
}

const classNames = graphql(`
  query ($after: String) {
    classes(first: 100, after: $after) {
      nodes {
        databaseId
        name
        state
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`);

/** Connects to the API and runs `work` with the ID of the class that `reference` identifies by ID or name. */
export function withClass<Result>(
  reference: string,
  options: ApiOptions,
  context: Parameters<typeof withApi>[1],
  work: (api: ApiClient, classId: number) => Promise<Result>,
): Promise<Result> {
  return withApi(options, { ...context, needsClusters: true }, async (api) =>
    work(api, await findClassId(api, reference)),
  );
}

/** Resolves a class ID or name. IDs take precedence over names, and existing classes over deleted classes. */
async function findClassId(api: ApiClient, reference: string): Promise<number> {
  const classes = await collectPages(async (after) => (await api.request(classNames, { after })).classes);
  if (classes.some(({ databaseId }) => String(databaseId) === reference)) return Number(reference);
  const named = classes.filter(({ name }) => name === reference);
  const live = named.filter(({ state }) => state !== 'DELETED');
  if (live.length > 1) {
    const ids = live.map(({ databaseId }) => databaseId).join(', ');
    throw new UsageError(`Several classes are named ${reference}. Specify one of these IDs: ${ids}.`);
  }
  const found = live[0] ?? named.at(-1);
  if (found) return found.databaseId;
  const hint = didYouMean(
    reference,
    classes.map(({ name }) => name),
  );
  throw new CommandFailed(
    'CLASS_NOT_FOUND',
    `Class ${reference} not found${hint || '. See: template-hub class list'}`,
  );
}

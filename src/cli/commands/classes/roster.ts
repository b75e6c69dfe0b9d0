/** The roster options of `template-hub class create` and `template-hub class add-students`. */
import { InvalidArgumentError, type Command } from 'commander';
import { EncodingError, type RosterFile } from '../../../domain/roster-file/contents.ts';
import { maxRosterFileBytes, readRosterFile } from '../../../domain/roster-file/read.ts';
import { describeError } from '../../../lib/hub-error.ts';
import type { ApiClient } from '../../api/client.ts';
import type { ApiOptions } from '../../api/connection.ts';
import { graphql, type VariablesOf } from '../../api/graphql.ts';
import type { CliContext } from '../../context.ts';
import { UsageError } from '../../errors.ts';
import { readInputBytes } from '../../input-file.ts';
import { createNote } from '../../output/text.ts';
import { writeBlocks } from '../../output/writer.ts';

export interface RosterFlags extends ApiOptions {
  readonly roster?: string;
  readonly encoding?: string;
  readonly nameColumns?: string[];
  readonly userColumn?: string;
  readonly realm?: string;
  readonly dropDomain?: boolean;
  readonly header?: boolean;
}

export function addRosterOptions(command: Command): Command {
  return command
    .option(
      '--roster <file>',
      'CSV or .xlsx file with a name and optionally a Proxmox user per row; - for stdin',
    )
    .option(
      '--encoding <name>',
      'encoding of a CSV roster, such as windows-1252 (default: UTF-8)',
      parseEncoding,
    )
    .option('--name-columns <list>', 'roster columns to join to a name, by heading or number', (list) =>
      list.split(',').map((column) => column.trim()),
    )
    .option('--user-column <column>', 'roster column with the Proxmox users, or none')
    .option('--realm <realm>', 'Proxmox realm to append to the logins in the roster')
    .option('--drop-domain', 'shorten email addresses to the part before the @')
    .option('--header', 'the roster has a heading row (default: detected)')
    .option('--no-header', 'the roster has no heading row');
}

function parseEncoding(label: string): string {
  try {
    return new TextDecoder(label).encoding;
  } catch {
    throw new InvalidArgumentError('Use a name such as windows-1252, iso-8859-2 or macintosh.');
  }
}

const previewDocument = graphql(`
  query ($roster: String!, $rosterOptions: RosterOptionsInput) {
    rosterPreview(roster: $roster, rosterOptions: $rosterOptions) {
      hasHeader
      columns
      nameColumns
      userColumn
      warnings
    }
  }
`);

/** Reads the roster file, prints how the server interprets it, and passes the roster fields to `send`. */
export async function withRoster<Payload>(
  { api, flags, context }: { api: ApiClient; flags: RosterFlags; context: CliContext },
  send: (input: Partial<VariablesOf<typeof previewDocument>>) => Promise<Payload>,
): Promise<Payload> {
  const { roster: file, encoding, nameColumns, userColumn, realm, dropDomain, header: hasHeader } = flags;
  const rosterOptions = { nameColumns, userColumn, realm, dropDomain, hasHeader };
  if (file === undefined) {
    if ([encoding, ...Object.values(rosterOptions)].every((value) => value === undefined)) return send({});
    throw new UsageError('The encoding, column, header, realm and domain options require --roster.');
  }
  const contents = await loadRoster(file, encoding, context);
  const input = { roster: contents.text, rosterOptions };
  const { columns, warnings, ...used } = (await api.request(previewDocument, input)).rosterPreview;
  if (columns.length === 0) return send(input);
  const list = (numbers: readonly (number | null)[]) =>
    numbers.map((number) => columns[(number ?? 0) - 1] ?? 'none').join(' + ') || 'unknown';
  const ignored = columns.filter((_, index) => ![...used.nameColumns, used.userColumn].includes(index + 1));
  const lines = [
    `${used.hasHeader ? '' : 'No heading row. '}Names: ${list(used.nameColumns)}. Proxmox users: ${list([used.userColumn])}.`,
    ...(used.nameColumns.length > 0 && ignored.length > 0 ? [`Ignored columns: ${ignored.join(', ')}.`] : []),
    'Adjust with --name-columns, --user-column, --realm, --drop-domain or --[no-]header.',
  ];
  const notes = [...contents.warnings, ...warnings].map((text) => createNote('warning:', text));
  if (!flags.json) writeBlocks(context, [...lines.map((text) => createNote('roster: ', text)), ...notes, '']);
  const payload = await send(input);
  // With --json, the stderr of a failed command holds only the error.
  if (flags.json) writeBlocks({ ...context, stdout: context.stderr }, notes);
  return payload;
}

async function loadRoster(
  file: string,
  encoding: string | undefined,
  context: CliContext,
): Promise<RosterFile> {
  try {
    const bytes = await readInputBytes(file, context, maxRosterFileBytes);
    return await readRosterFile(new Blob([new Uint8Array(bytes)]), encoding);
  } catch (error) {
    const choices = error instanceof EncodingError ? error.choices : [];
    const lines = choices.map(({ encoding: name, sample }) => `  --encoding ${name}  ${sample}`);
    throw new UsageError([`Cannot read the roster ${file}: ${describeError(error)}`, ...lines].join('\n'));
  }
}

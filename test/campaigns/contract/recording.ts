import { readFile } from 'node:fs/promises';
import { HubError, describeError } from '../../../src/lib/hub-error.ts';
import { readLine, type RecordedLine } from './line-formats.ts';
import { isRemote } from './remote-endpoint.ts';

/** A recorded exchange with its zero-based position in the series. */
export type Exchange = RecordedLine & { readonly index: number };

/** The exchanges of one series in the order of the file. */
export interface Series {
  readonly name: string;
  /** Version of the first exchange. Only series with remote migrations contain other versions. */
  readonly pve: string;
  readonly exchanges: readonly Exchange[];
}

/** A line that could not be parsed. */
export interface UnreadLine {
  /** One-based line number. */
  readonly row: number;
  readonly error: string;
}

export interface Recording {
  /** Grouped by version and series name, in file order. */
  readonly series: readonly Series[];
  readonly unread: readonly UnreadLine[];
}

export class RecordingError extends HubError {}

/**
 * Reads recorded exchanges from a JSON Lines file.
 *
 * @throws {RecordingError} If the file is unreadable or has no valid line.
 */
export async function readRecording(path: string): Promise<Recording> {
  const text = await readFile(path, 'utf8').catch((cause: unknown) => {
    throw new RecordingError('RECORDING_UNREADABLE', `Cannot read ${path}: ${describeError(cause)}`, {
      cause,
    });
  });
  const recording = parseRecording(text);
  if (recording.series.length > 0) return recording;
  const [first] = recording.unread;
  const reason = first === undefined ? 'it is empty' : describeUnread(first);
  throw new RecordingError('RECORDING_EMPTY', `No line of ${path} is a recorded exchange: ${reason}`);
}

/** Formats a parse error, such as `line 3 is not JSON: …`. */
export function describeUnread({ row, error }: UnreadLine): string {
  return `line ${row} ${error}`;
}

/** Parses recorded exchanges and collects invalid lines separately. */
export function parseRecording(text: string): Recording {
  const lines: RecordedLine[] = [];
  const unread: UnreadLine[] = [];
  for (const [position, line] of text.split('\n').entries()) {
    if (line.trim() === '') continue;
    const exchange = parseLine(line);
    if (typeof exchange === 'string') unread.push({ row: position + 1, error: exchange });
    else lines.push(exchange);
  }
  return { series: groupLines(lines), unread };
}

/** Groups lines by version and series. A series with remote migrations is not split by version. */
function groupLines(lines: readonly RecordedLine[]): Series[] {
  const joint = new Set(lines.filter(({ request }) => isRemote(request)).map(({ series }) => series));
  const groups = new Map<string, { name: string; pve: string; exchanges: Exchange[] }>();
  for (const exchange of lines) {
    const key = joint.has(exchange.series) ? exchange.series : `${exchange.pve} ${exchange.series}`;
    const group = groups.get(key) ?? { name: exchange.series, pve: exchange.pve, exchanges: [] };
    group.exchanges.push({ ...exchange, index: group.exchanges.length });
    groups.set(key, group);
  }
  return [...groups.values()];
}

function parseLine(line: string): RecordedLine | string {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch (cause) {
    return `is not JSON: ${describeError(cause)}`;
  }
  const exchange = readLine(value);
  return typeof exchange === 'string' ? `is not a recorded exchange: ${exchange}` : exchange;
}

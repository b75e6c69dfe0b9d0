import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { readRecording } from './recording.ts';
import { formatResult, formatSummary } from './report.ts';
import { runContract, type ContractRun } from './run.ts';

const file = join(import.meta.dirname, '../../data/recorded-storage.jsonl');

/** A request and the queries for its task form one group. */
const readGroup = ({ note }: { note: string }): string =>
  note.replace(/: (?:final task status|task log)$/, '');

const { series } = await readRecording(file);
const groups = [...new Set(series.flatMap(({ exchanges }) => exchanges.map(readGroup)))];

describe('simulator contract with recorded-storage.jsonl', () => {
  const warnings: string[] = [];
  let run: ContractRun = { results: [], unread: [] };

  beforeAll(async () => {
    run = await runContract({ file, values: true, warn: (message) => warnings.push(message) });
  });

  it.each(groups)('%s', (group) => {
    const results = run.results.filter(({ exchange }) => readGroup(exchange) === group);
    expect(results).not.toEqual([]);
    expect(results.filter(({ outcome }) => outcome !== 'matched').map(formatResult)).toEqual([]);
  });

  it('every exchange is replayed and every setup step succeeds', () => {
    expect(formatSummary(run).at(-1)).toBe('CONTRACT matched=86 total=86 outside=0 ratio=1.0000');
    expect([warnings, run.unread]).toEqual([[], []]);
  });
});

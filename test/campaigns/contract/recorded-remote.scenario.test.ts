import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { formatSummary } from './report.ts';
import { runContract, type ContractRun } from './run.ts';

const file = join(import.meta.dirname, '../../data/recorded-remote.jsonl');

describe('simulator contract for remote migration', () => {
  const warnings: string[] = [];
  let run: ContractRun = { results: [], unread: [] };

  beforeAll(async () => {
    run = await runContract({ file, warn: (message) => warnings.push(message) });
  });

  it('the simulator reproduces every recorded response except one nondeterministic error', () => {
    const different = run.results.filter((result) => result.outcome !== 'matched');
    // Two privileges were missing. Perl's hash order determines which one Proxmox reports.
    expect(different.map(({ exchange }) => exchange.note)).toEqual([
      'target rights: Sys.Audit Sys.Incoming VM.Allocate Datastore.AllocateSpace: task log',
    ]);
    expect(formatSummary(run)).toEqual([
      'CONTRACT pve=8.4.21 matched=94 total=95 outside=0 ratio=0.9894',
      'CONTRACT pve=9.2.11 matched=37 total=37 outside=0 ratio=1.0000',
      'CONTRACT matched=131 total=132 outside=0 ratio=0.9924',
    ]);
  });

  it('every setup step succeeds and every line of the recording can be parsed', () => {
    expect([warnings, run.unread]).toEqual([[], []]);
  });

  it('the simulator can replay an excerpt that has no setup file', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'contract-'));
    try {
      const lines = (await readFile(file, 'utf8')).split('\n').slice(83, 98);
      const part = join(folder, 'part.jsonl');
      await writeFile(part, lines.join('\n').replaceAll('"remote-migrate"', '"unknown"'));
      const { results } = await runContract({ file: part });
      expect(formatSummary({ results, unread: [] }).at(-1)).toBe(
        'CONTRACT matched=15 total=15 outside=0 ratio=1.0000',
      );
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});

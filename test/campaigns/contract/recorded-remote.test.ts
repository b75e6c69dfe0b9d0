import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { formatSummary } from './report.ts';
import { runContract, type ContractRun } from './run.ts';

const file = join(import.meta.dirname, '../../data/recorded-remote.jsonl');

describe('the contract with guests that go to another installation', () => {
  const warnings: string[] = [];
  let run: ContractRun = { results: [], unread: [] };

  beforeAll(async () => {
    run = await runContract({ file, warn: (message) => warnings.push(message) });
  });

  it('is kept in every exchange but where the real server drew lots', () => {
    const different = run.results.filter((result) => result.outcome !== 'matched');
    // Two rights were missing: a hash without order decides which of them the server names.
    expect(different.map(({ exchange }) => exchange.note)).toEqual([
      'target rights: Sys.Audit Sys.Incoming VM.Allocate Datastore.AllocateSpace: task log',
    ]);
    expect(formatSummary(run)).toEqual([
      'CONTRACT pve=8.4.21 matched=94 total=95 outside=0 ratio=0.9894',
      'CONTRACT pve=9.2.11 matched=37 total=37 outside=0 ratio=1.0000',
      'CONTRACT matched=131 total=132 outside=0 ratio=0.9924',
    ]);
  });

  it('needs no step that fails, and no line to be left out', () => {
    expect([warnings, run.unread]).toEqual([[], []]);
  });

  it('is kept in a part that no setup knows, too', async () => {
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

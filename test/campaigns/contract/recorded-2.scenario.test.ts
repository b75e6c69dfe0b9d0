import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { formatSummary, formatResult } from './report.ts';
import { runContract, type ContractRun } from './run.ts';

describe('simulator contract with recorded-2.jsonl', () => {
  const warnings: string[] = [];
  let run: ContractRun = { results: [], unread: [] };

  beforeAll(async () => {
    const file = join(import.meta.dirname, '../../data/recorded-2.jsonl');
    run = await runContract({ file, warn: (message) => warnings.push(message) });
  });

  it('the simulator reproduces every recorded response of both Proxmox versions', () => {
    const different = run.results.filter((result) => result.outcome !== 'matched');
    expect(different.map(formatResult)).toEqual([]);
    expect(formatSummary(run)).toEqual([
      'CONTRACT pve=8.4.21 matched=24 total=24 outside=0 ratio=1.0000',
      'CONTRACT pve=9.2.11 matched=1 total=1 outside=0 ratio=1.0000',
      'CONTRACT matched=25 total=25 outside=0 ratio=1.0000',
    ]);
  });

  it('every setup step succeeds and every line of the recording can be parsed', () => {
    expect([warnings, run.unread]).toEqual([[], []]);
  });
});

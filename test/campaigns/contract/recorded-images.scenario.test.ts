import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { formatResult, formatSummary } from './report.ts';
import { runContract, type ContractRun } from './run.ts';

const file = join(import.meta.dirname, '../../data/recorded-images.jsonl');

/** The positions of the known differences in each series. */
const ALLOWED_DIFFERENCES: Readonly<Record<string, readonly number[]>> = {
  // wget logs certificate warnings and an authentication challenge.
  'download-pve9': [38, 44],
  'download-pve8': [38, 44],
  // Root imports from a path on the host.
  'formats-pve9': [74, 75, 76],
  // The killed worker had not yet logged wget's last line.
  'download-interrupted-pve9': [9],
  'download-interrupted-pve8': [9],
  // The listing contains archives that were pulled from an OCI registry.
  'oci-pve9': [12],
  // Disks are not extracted from OVA archives.
  'ova-pve9': [6, 7, 8, 9, 10, 11],
  'ova-pve8': [6, 7, 8, 9, 10, 11],
};

describe('simulator contract for cloud images', () => {
  let run: ContractRun = { results: [], unread: [] };

  beforeAll(async () => {
    run = await runContract({ file });
  });

  it('the simulator differs from the recording only where a difference is explicitly allowed', () => {
    const different = run.results.filter((result) => result.outcome === 'different');
    const allowed = Object.entries(ALLOWED_DIFFERENCES).flatMap(([series, positions]) =>
      positions.map((index) => `${series}:${index}`),
    );
    expect(
      different.map(({ exchange }) => `${exchange.series}:${exchange.index}`),
      different.map(formatResult).join('\n'),
    ).toEqual(allowed);
  });

  it('every line is read, and the number of exchanges outside the scope stays the same', () => {
    expect(formatSummary(run).at(-1)).toBe('CONTRACT matched=1081 total=1103 outside=180 ratio=0.9800');
  });

  it('a series with an unknown name starts from the same state', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'contract-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    const lines = (await readFile(file, 'utf8'))
      .split('\n')
      .filter((line) => line.includes('"import-interrupted-pve8"'));
    const part = join(folder, 'part.jsonl');
    await writeFile(part, lines.join('\n').replaceAll('"import-interrupted-pve8"', '"unknown"'));
    expect(formatSummary(await runContract({ file: part }))).toEqual([
      'CONTRACT matched=47 total=47 outside=0 ratio=1.0000',
    ]);
  });
});

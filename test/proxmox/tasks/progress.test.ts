import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { createProgressReader } from '../../../src/proxmox/tasks/progress.ts';
import { recorded } from '../support/recorded.ts';

const GiB = 2 ** 30;

test.each([
  ['transferred 0.0 B of 1.0 GiB (0.00%)', { transferred: 0, total: GiB, percent: 0 }],
  ['transferred 20.5 MiB of 1.0 GiB (2.00%)', { transferred: 20.5 * 2 ** 20, total: GiB, percent: 2 }],
  [
    'drive-scsi0: transferred 1.0 GiB of 2.0 GiB (50.00%) in 3s',
    { transferred: GiB, total: 2 * GiB, percent: 50 },
  ],
])('the progress reader parses the progress line "%s"', (line, expected) => {
  expect(createProgressReader().read(line)).toEqual(expected);
});

test('migration progress is computed from the disk size in the task log', () => {
  expect(readLog(recordedMigration())).toEqual([
    { transferred: 567283712, total: GiB, percent: 52.83 },
    { transferred: GiB, total: GiB, percent: 100 },
    { transferred: GiB, total: GiB, percent: 100 },
  ]);
});

test('the progress reader reports no total while a disk of unknown size is migrating', () => {
  const log = [
    '567283712 bytes (567 MB) copied, 3 s',
    '1+0 records in',
    '1+0 records out',
    '1073741824 bytes (1.1 GB) copied, 5 s',
  ];
  expect(readLog(log)).toEqual([{ transferred: 567283712 }, { transferred: GiB, total: GiB, percent: 100 }]);
});

test('the progress of a ZFS migration is computed from the logged size estimate', () => {
  const log = [
    'full send of rpool/data/vm-100-disk-0@__migration__ estimated size is 2.00G',
    'total estimated size is 2.00G',
    'TIME        SENT   SNAPSHOT rpool/data/vm-100-disk-0@__migration__',
    '2026-11-27 20:26:33 20:26:33    512M   rpool/data/vm-100-disk-0@__migration__',
    '20:26:34   2.01G   rpool/data/vm-100-disk-0@__migration__',
  ];
  expect(readLog(log)).toEqual([
    { transferred: GiB / 2, total: 2 * GiB, percent: 25 },
    { transferred: 2 * GiB, total: 2 * GiB, percent: 100 },
  ]);
});

test('the progress reader ignores log lines that contain no progress output', async () => {
  await fc.assert(fc.property(fc.string(), (line) => createProgressReader().read(line) === undefined));
});

test('the progress reader always reports a percentage between 0 and 100', async () => {
  const figure = fc.nat(4 * GiB);
  await fc.assert(
    fc.property(figure, figure, fc.boolean(), (size, copied, ended) => {
      const log = [
        `Formatting 'x', fmt=raw size=${size}`,
        ended ? '1+0 records out' : '',
        `${copied} bytes copied, 1 s`,
      ];
      for (const { transferred, total, percent } of readLog(log)) {
        expect(transferred).toBeLessThanOrEqual(total ?? Number.POSITIVE_INFINITY);
        expect(percent ?? 0).toBeLessThanOrEqual(100);
        expect(percent ?? 0).toBeGreaterThanOrEqual(0);
      }
    }),
  );
});

function readLog(lines: readonly string[]) {
  const reader = createProgressReader();
  return lines.map((line) => reader.read(line)).filter((progress) => progress !== undefined);
}

function recordedMigration(): string[] {
  const logs = recorded
    .filter(({ request }) => request.path.includes('qmigrate%3A9010') && request.path.includes('/log'))
    .map(({ response }) => z.object({ data: z.array(z.object({ t: z.string() })) }).parse(response.body));
  return logs.flatMap(({ data }) => data.map(({ t }) => t));
}

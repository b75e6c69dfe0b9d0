import { expect, test } from 'vitest';
import { rewindFutureTimes } from '../../../src/inventory/record/future-times.ts';
import { templateRow } from '../support/template-row.ts';

const scan = { at: 1000, now: 5000 };

test('a row that was written during the scan stays newer than it', () => {
  expect(rewindFutureTimes(templateRow({ lastVerifiedAt: new Date(4000) }), [], scan)).toEqual({});
});

test.each(['lastVerifiedAt', 'reopenedAt'])('a future %s is rewound', (column) => {
  expect(rewindFutureTimes(templateRow({ [column]: new Date(1e9) }), [], scan)).toEqual({
    [column]: new Date(scan.at),
  });
});

test('an outdated copy stays outdated, in case it is the present clock that is wrong', () => {
  const original = templateRow({ reopenedAt: new Date(1e9) });
  const copy = templateRow({ vmid: 101, sourceVmid: original.vmid, copiedAt: new Date(1e8) });
  expect(rewindFutureTimes(original, [copy], scan)).toEqual({ reopenedAt: new Date(1e8 + 1) });
});

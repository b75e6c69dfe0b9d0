import { expect, test } from 'vitest';
import { checkVersions } from '../../../../src/features/doctor/checks/versions.ts';
import { newestTestedVersion } from '../../../../src/proxmox/versions.ts';

test('tested versions get no note', () => {
  expect(checkVersions(newestTestedVersion, [{ version: '8.4.21' }, {}])).toEqual([]);
});

test('an untested version gets one note, also on a node that was not contacted', () => {
  expect(checkVersions('9.2.11', [{ version: '99.0.1' }, { version: '99.0.1' }])).toMatchObject([
    { severity: 'INFO', code: 'VERSION_UNTESTED', message: expect.stringContaining('VE 99.0.1 is newer') },
  ]);
});

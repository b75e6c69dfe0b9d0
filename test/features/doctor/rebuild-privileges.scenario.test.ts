/** The privileges without which a rebuild cannot be told from a backup or from another tenant's template. */
import { expect, test } from 'vitest';
import { openScenario } from '../../support/environment/scenario.ts';

test.each([
  ['/nodes/pve2', /Sys\.Audit missing on \/nodes\/pve2[^"]*approval/],
  ['/pool', /Pool\.Audit missing on \/pool[^"]*rebuild/],
])('doctor says what it means for rebuilds that %s is hidden', async (path, expected) => {
  const lab = await openScenario('half-shared', {
    change: (cluster) => ({
      ...cluster,
      acl: cluster.acl.flatMap((entry) => [entry, { ...entry, path, role: 'NoAccess' }]),
    }),
  });
  expect(JSON.stringify(await lab.hubJson('doctor'))).toMatch(expected);
});

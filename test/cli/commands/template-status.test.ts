import { expect, test } from 'vitest';
import { describeTemplateStatus } from '../../../src/cli/commands/template-status.ts';

test('the command that recovers a previous image quotes its name', () => {
  const time = '2027-01-01T00:00:00.000Z';
  const image = {
    name: 'r;id $(id)',
    since: time,
    until: time,
    keptUntil: time,
    isDeletedBuild: false,
    unrecoverableReason: null,
    copy: { vmid: 101, node: 'pve2', pool: null, diskBytes: null },
  };
  const status = { clusterId: 'lab', vmid: 100, placements: [], problems: [], keptImages: [image] };
  expect(describeTemplateStatus(status).at(-1)).toContain("recover 'r;id $(id)' --cluster lab");
});

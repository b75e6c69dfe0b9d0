import { expect, test } from 'vitest';
import { listPlanWarnings } from '../../../../src/cli/commands/init/policy.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import { cluster, input, template } from '../../../features/replication/plan/support/observed.ts';

function build(vmid: number, node: string, ctime: number) {
  const config = { scsi0: `local:${vmid}/base-${vmid}-disk-0.raw,size=1G`, meta: `ctime=${ctime}` };
  return template({ vmid, node, name: 'noble', config });
}

test.each([
  [400 * 86_400, true],
  [40 * 60, false],
])('for namesakes created %i seconds apart, the setup names the newest: %s', (seconds, isNamed) => {
  const observation = cluster(build(100, 'pve1', 1000), build(101, 'pve2', 1000 + seconds));
  const plan = planReplication(input(observation));
  const replication = {
    mode: 'ALL_NODES',
    sharedStorage: 'skip',
    vmidRange: { first: 90_000, last: 99_999 },
  } as const;
  const warnings = listPlanWarnings(plan, observation, { replication });
  expect(warnings.some((warning) => warning.includes('newest is 101'))).toBe(isNamed);
  expect(plan.steps).toMatchObject([{ sourceVmid: 101, targetNode: 'pve3' }]);
});

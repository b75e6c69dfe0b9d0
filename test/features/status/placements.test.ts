import { expect, test } from 'vitest';
import type { ProblemCode } from '../../../src/domain/problem-codes.ts';
import { listCommands } from '../../../src/domain/remedy-commands.ts';
import { groupProblems } from '../../../src/features/status/causes.ts';
import { addRetries } from '../../../src/features/status/failures.ts';
import { listCopyProblems } from '../../../src/features/status/placements.ts';
import { listLinkProblems } from '../../../src/features/status/transfers.ts';
import { evaluate, original, replica } from '../placements/world.ts';

test.each([
  ['is on the node', [original(2), replica(2, 2)], true],
  ['is on its way from another node', [original(2)], true],
  ['has not reached the cluster', [], false],
])('the blocked copy of an old version whose successor %s', (_title, successors, isNote) => {
  const { cluster } = evaluate({
    templates: [original(1), ...successors],
    channels: { latest: 2 },
    blockers: [{ original: original(1), node: 'pve2' }],
  });
  const blocked = listCopyProblems(cluster).filter(({ code }) => code === 'NO_SPACE');
  expect(blocked.map(({ severity }) => severity === 'INFO')).toEqual([isNote]);
});

test.each([
  ['is on its way', {}, true],
  ['is blocked too', { blocked: [100, 200] }, false],
  ['failed to transfer', { failedTo: 'edge' }, false],
  ['failed to transfer over another link', { failedTo: 'other' }, true],
  ['is not in the source cluster', { versions: [1] }, false],
])('the blocked transfer of an old version whose successor %s', (_title, change, isNote) => {
  const { versions, blocked, failedTo } = { versions: [1, 2], blocked: [100], failedTo: null, ...change };
  const { cluster, evaluation } = evaluate({
    templates: versions.map((version) => original(version)),
    channels: { latest: 2 },
    step: { sourceVmid: 200, targetNode: 'pve2', phase: 'FAILED', remoteClusterId: failedTo },
  });
  const noSpace = {
    subject: 'link',
    kind: 'BLOCKED',
    code: 'NO_SPACE',
    message: '',
    linkTo: 'edge',
  } as const;
  const source = { ...cluster, blockers: blocked.map((vmid) => ({ ...noSpace, vmid, templateId: vmid })) };
  const clusters = [source, { ...evaluate({ templates: [] }).cluster, id: 'edge' }];
  const links = [{ fromId: 'lab', toId: 'edge', paused: false, templates: cluster.policy.templates }];
  const old = listLinkProblems(source, { ...evaluation, clusters, links }, []).filter(
    ({ vmid }) => vmid === 100,
  );
  expect(old.map(({ severity }) => severity === 'INFO')).toEqual([isNote]);
});

test("a failed transfer is reported at once, with the first time that the link's schedule allows", () => {
  const { cluster, evaluation } = evaluate({
    templates: [original(1)],
    step: { sourceVmid: 100, targetNode: 'pve1', phase: 'FAILED', remoteClusterId: 'edge' },
  });
  const clusters = [cluster, { ...evaluate({ templates: [] }).cluster, id: 'edge' }];
  const { templates } = cluster.policy;
  const links = [{ fromId: 'lab', toId: 'edge', paused: false, templates, schedule: '0 2 * * *' }];
  const problems = listLinkProblems(cluster, { ...evaluation, clusters, links }, []);
  expect(problems).toMatchObject([{ kind: 'FAILED', retry: { dueAt: 2 * 3_600_000 } }]);
  expect(addRetries(problems, clusters, 0).map(listCommands)[0]).toContain(
    'template-hub replicate run --cluster lab --retry --vmid 100',
  );
});

test.each(['STORAGE_FULL', 'FORBIDDEN', 'TASK_FAILED'] as const)(
  'a transfer that failed with %s is reported with that code',
  (code) => {
    expect(listTransferFailures(code, ['pve1'])).toMatchObject([{ kind: 'FAILED', code }]);
  },
);

test.each([
  [['pve1', 'pve1'], 1],
  [['pve1', 'pve2'], 2],
])('transfers that found full storages on %j are %i problems', (nodes, count) => {
  expect(groupProblems(listTransferFailures('STORAGE_FULL', nodes))).toHaveLength(count);
});

/** Lists the problems of one original for each node, whose transfer has failed on that node. */
function listTransferFailures(code: ProblemCode, nodes: readonly string[]) {
  const { cluster, evaluation } = evaluate({ templates: nodes.map((_, index) => original(index + 1)) });
  const originals = cluster.originals.map((row, index) => {
    const message = `The clone on ${nodes[index]} failed: some error`;
    const attempt = { sourceVmid: row.vmid, sourceGeneration: null, runId: 1, failedAt: 0, inputs: {} };
    return { ...row, failures: [{ ...attempt, kind: 'TRANSFER' as const, linkTo: 'edge', code, message }] };
  });
  const source = { ...cluster, originals };
  const clusters = [source, { ...evaluate({ templates: [] }).cluster, id: 'edge' }];
  const links = [{ fromId: 'lab', toId: 'edge', paused: false, templates: cluster.policy.templates }];
  return listLinkProblems(source, { ...evaluation, clusters, links }, []);
}

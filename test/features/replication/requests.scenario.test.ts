/** Tests which clusters a request without a cluster ID applies to. */
import { expect, test } from 'vitest';
import type { ControlStepInput } from '../../../src/simulator/control/schema.ts';
import { openScenario } from '../../support/environment/scenario.ts';

const onlyLab = [{ clusterId: 'lab' }];
const both = [{ clusterId: 'lab' }, { clusterId: 'edge' }];

/** Scans two clusters, of which only `lab` has the template 9000, and then changes `edge`. */
async function openClusters(...changes: ControlStepInput[]) {
  const scenario = await openScenario('link');
  await scenario.hub('scan');
  for (const change of changes) await scenario.control(change);
  const request = async (...args: string[]): Promise<unknown> => {
    const { stdout, stderr } = await scenario.hub('replicate', 'run', '--no-wait', '--json', ...args);
    return JSON.parse(stdout || stderr);
  };
  return { ...scenario, request };
}

function addGuest(template: boolean, vmid = 9000): ControlStepInput {
  return { do: 'add-guest', cluster: 'edge', guest: { vmid, node: 'edge2', name: 'other', template } };
}

function inject(fault: Extract<ControlStepInput, { do: 'fault-on' }>['fault']): ControlStepInput {
  return { do: 'fault-on', cluster: 'edge', fault };
}

const hideGuest: ControlStepInput = {
  do: 'set-acl',
  cluster: 'edge',
  acl: { path: '/vms/9000', id: 'hub@pve', role: 'NoAccess' },
};
const refuseAll = inject({ kind: 'refuse', status: 503, reason: 'Service Unavailable' });

test.each<[string, ControlStepInput[]]>([
  ['free', []],
  ['a regular guest', [addGuest(false)]],
])('a cluster is skipped, and its node refused, if the VMID is %s there', async (_title, changes) => {
  const { request } = await openClusters(...changes);
  expect(await request('--vmid', '9000')).toMatchObject(onlyLab);
  expect(await request('--vmid', '9000', '--node', 'edge1')).toMatchObject({
    error: { code: 'NODE_NOT_FOUND' },
  });
});

test.each<[string, ControlStepInput[]]>([
  ['has a template that no scan has seen', [addGuest(true)]],
  [
    'still lists the template as a regular guest',
    [
      addGuest(false),
      { do: 'broadcast', cluster: 'edge' },
      { do: 'set-guest', cluster: 'edge', vmid: 9000, config: { template: '1' } },
    ],
  ],
  ['hides the guest', [addGuest(true), hideGuest]],
  ['cannot read the guest', [addGuest(false), inject({ kind: 'node-unreachable', node: 'edge2' })]],
  ['has no quorum', [inject({ kind: 'no-quorum' })]],
  ['answers with errors', [refuseAll]],
  ['answers late', [inject({ kind: 'slow-answers', path: 'nextid', ms: 20_000 })]],
])('a cluster gets a run if it %s', async (_title, changes) => {
  const { request } = await openClusters(...changes);
  expect(await request('--vmid', '9000')).toMatchObject(both);
});

test('one of the VMIDs is enough for a run', async () => {
  const { request } = await openClusters(addGuest(true, 9200));
  expect(await request('--vmid', '9000', '9200')).toMatchObject(both);
});

test('a VMID that no cluster has is refused', async () => {
  const { request } = await openClusters();
  expect(await request('--vmid', '9200')).toMatchObject({ error: { code: 'TEMPLATE_NOT_FOUND' } });
});

test('an unknown node is accepted while a remaining cluster cannot be read', async () => {
  const { request } = await openClusters(refuseAll);
  expect(await request('--vmid', '9000', '--node', 'edge3')).toMatchObject(both);
});

import { expect, test } from 'vitest';
import { clusterSchema, type WorldCluster } from '../../../../src/simulator/world/schema.ts';
import { Oracle, type Lookup } from './oracle.ts';
import { nodes, originals } from './world.ts';

const [original] = originals;

/** Both originals are on pve1, and `web` has the replicas 900 and 901. */
function buildCluster(config: Record<string, string> = {}, pooled: number[] = []): WorldCluster {
  return clusterSchema.parse({
    id: 'lab',
    name: 'lab',
    nodes: nodes.map((name) => ({ name })),
    users: [{ id: 'terraform@pve' }],
    acl: [{ path: '/pool/infra', id: 'terraform@pve', role: 'PVEVMAdmin' }],
    pools: [{ id: 'infra', guests: pooled }],
    guests: [
      ...originals.map((guest) => ({ ...guest, node: 'pve1', template: true, config })),
      ...['pve2', 'pve3'].map((node, index) => ({
        vmid: 900 + index,
        node,
        template: true,
        config: { name: 'web-replica' },
      })),
    ],
  });
}

const answer = (vmid: number | null): Lookup[] => [{ original, node: 'pve2', vmid, reason: null }];
const warning = { code: 'GRANT_NOT_INHERITED', vmid: original.vmid, vmids: [], nodes: [], message: '' };
const edited = buildCluster({ memory: '4096' });

test.for<[string, (oracle: Oracle) => void, string[]]>([
  ['a failed lookup', (oracle) => oracle.checkLookups(buildCluster(), answer(null)), ['failed_lookups']],
  ['a failed lookup before an update', (oracle) => oracle.checkLookups(edited, answer(null)), []],
  ['a copy for more memory', (oracle) => oracle.checkCopy(edited, 300), ['copies']],
  ['a copy for a drive', (oracle) => oracle.checkCopy(buildCluster({ scsi0: 'a,ssd=1' }), 300), []],
  ['a copy for a pool', (oracle) => oracle.checkCopy(buildCluster({}, [300]), 300), []],
  ['a deletion for more memory', (oracle) => oracle.checkDeletion(edited, 900), ['deletions']],
  [
    'a deletion before a successor',
    (oracle) => oracle.checkDeletion(buildCluster({}, [900]), 900),
    ['deletions'],
  ],
  ['a needless warning', (oracle) => oracle.checkSettled(buildCluster(), [], [warning]), ['warnings']],
  ['an edit that never arrives', (oracle) => oracle.checkSettled(edited, answer(900), []), ['behind']],
])('the oracle judges %s', ([, check, expected]) => {
  const counters: string[] = [];
  const oracle = new Oracle(({ counter }) => counters.push(counter));
  oracle.checkLookups(buildCluster(), answer(900));
  check(oracle);
  expect(counters).toEqual(expected);
});

/** Tests which template counts as a rebuild, through the two callers that must agree: the scan and the planner. */
import { describe, expect, test } from 'vitest';
import { replicationPolicySchema, toPolicyRules } from '../../../src/features/placements/index.ts';
import type { FamilyLookup } from '../../../src/inventory/lineage/successors.ts';
import type { ClusterObservation, ObservedTemplate } from '../../../src/inventory/observation.ts';
import { previewRows } from '../../../src/inventory/record/preview.ts';
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';
import { cluster, template, type TemplateInput } from '../../features/replication/plan/support/observed.ts';

function buildOriginal(
  vmid: number,
  { ctime = vmid, ...more }: Partial<TemplateInput> & { ctime?: number } = {},
) {
  const config = {
    scsi0: `local:${vmid}/base-${vmid}-disk-0.raw,size=10G`,
    smbios1: `uuid=${vmid}-${more.name}`,
    meta: `ctime=${ctime}`,
  };
  return {
    history: 'CONVERTED' as const,
    ...template({ vmid, node: 'pve1', name: 'noble', config, ...more }),
  };
}

const old = buildOriginal(9000);
const rebuilt = buildOriginal(9001);
const marker = { source: old.vmid, generation: old.details?.generation };
const replica = buildOriginal(90000, { ctime: 9000, node: 'pve2', name: 'noble-replica', marker });
const unread = (found: ObservedTemplate) => ({ ...found, isRead: false, details: undefined });
const unrelated = buildOriginal(9000, { name: 'firewall' });

interface Circumstances extends Pick<ClusterObservation, 'trust'> {
  policy?: object;
  findFamily?: FamilyLookup;
}

/** Records a scan of each list of templates, and the last one twice. Returns the replica's state and source. */
function scanAll(
  scans: readonly ObservedTemplate[][],
  { trust, policy: rules, findFamily = () => undefined }: Circumstances = {},
): string {
  const policy = replicationPolicySchema.parse(rules ?? {});
  let rows: TemplateRow[] = [];
  const results = [...scans, scans.at(-1) ?? []].map((templates, index) => {
    const at = (index + 1) * 1000;
    const gone = [9000, 9001].filter((vmid) => templates.every((other) => other.vmid !== vmid));
    const observation = { ...cluster(...templates), at, gone, trust };
    const context = {
      host: 'host',
      classes: [],
      clusterIds: new Set(['lab']),
      findFamily,
      policyRules: toPolicyRules(policy),
    };
    rows = previewRows({ observation, rows, ...context });
    const row = rows.find(({ vmid }) => vmid === replica.vmid);
    return `${row?.state} ${row?.sourceVmid}${row?.mayBeNewer ? ' needs approval' : ''}`;
  });
  expect(results.at(-1)).toBe(results.at(-2));
  return results.at(-1) ?? '';
}

const before = [old, replica];
const retain = (version: string | undefined) => () => ({ family: 'noble', version, hasRetention: true });

test.each<[string, ObservedTemplate[][]]>([
  ['is made after the deletion', [before, [replica], [rebuilt, replica]]],
  ['is made before the deletion', [before, [old, rebuilt, replica], [rebuilt, replica]]],
  ['was cloned from the old one', [before, [buildOriginal(9001, { ctime: 9000 }), replica]]],
  [
    'was cloned from an older image',
    [before, [buildOriginal(100, { name: 'cloud' }), buildOriginal(9001, { ctime: 100 }), replica]],
  ],
  ['appears while the old VMID is reused', [before, [unrelated, rebuilt, replica]]],
  ['is followed by a reuse of the old VMID', [before, [rebuilt, replica], [unrelated, rebuilt, replica]]],
  ['appears while the replica is offline', [before, [rebuilt, unread(replica)]]],
  ['is offline when the old one is deleted', [before, [old, rebuilt, replica], [unread(rebuilt), replica]]],
])('a namesake that %s is a rebuild', (_name, scans) => {
  expect(scanAll(scans)).toBe('OUTDATED 9001');
});

test('a rebuild is recognized by the name of the original, whatever the replicas are called', () => {
  const renamed = { ...replica, name: 'copy-of-noble' };
  expect(
    scanAll([
      [old, renamed],
      [unrelated, rebuilt, renamed],
    ]),
  ).toBe('OUTDATED 9001');
});

test.each<[string, ObservedTemplate[][], Circumstances?]>([
  ['was discovered earlier', [[rebuilt], [old, rebuilt, replica], [rebuilt, replica]]],
  ['has an earlier ctime after the loss of the database', [[buildOriginal(9001, { ctime: 1 }), replica]]],
  ['is older and was away for a while', [[rebuilt], before, [rebuilt, replica]]],
  ['is a container', [before, [{ ...rebuilt, kind: 'lxc' }, replica]]],
  ['has no disk', [before, [buildOriginal(9001, { config: { smbios1: 'uuid=empty' } }), replica]]],
  ['is unverified', [before, [{ ...rebuilt, proof: { evidence: 'none', problem: 'Restored' } }, replica]]],
  [
    'is not selected by the policy',
    [before, [rebuilt, replica]],
    { policy: { templates: { include: { vmids: [9000] } } } },
  ],
  [
    'is the next version in a family with a keep rule',
    [before, [rebuilt, replica]],
    { findFamily: retain(undefined) },
  ],
  ['is deleted again', [before, [rebuilt, replica], [replica]]],
  [
    'belongs to a tenant',
    [before, [rebuilt, replica]],
    { trust: { pools: [], vmidRanges: [{ first: 9000, last: 9000 }] } },
  ],
])('a namesake that %s is no rebuild', (_name, scans, more) => {
  expect(scanAll(scans, more)).toBe('ORPHANED 9000');
});

test("after the loss of the database, the policy's pattern leads from a replica to the rebuild", () => {
  const scans = [[rebuilt, { ...replica, name: 'replica-noble' }]];
  expect(scanAll(scans, { policy: { namePattern: 'replica-<name>' } })).toBe('OUTDATED 9001 needs approval');
  expect(scanAll([[rebuilt, { ...replica, name: 'noble-replica-16-replica' }]])).toBe('ORPHANED 9000');
});

test('in a family with a keep rule, only the same version is a rebuild, under any VMID', () => {
  const sameVmid = buildOriginal(9000, { ctime: 9999 });
  expect(scanAll([before, [rebuilt, replica]], { findFamily: retain('7') })).toBe('OUTDATED 9001');
  expect(scanAll([before, [sameVmid, replica]], { findFamily: retain('7') })).toBe('OUTDATED 9000');
  expect(scanAll([before, [sameVmid, replica]], { findFamily: retain(undefined) })).toBe('ORPHANED 9000');
});

describe.each([9000, 9001])('a template with VMID %i', (vmid) => {
  const next = buildOriginal(vmid, { ctime: 9999 });
  const early = buildOriginal(vmid, { ctime: 1 });
  const backup = { ...early, history: 'RESTORED' } as const;
  const inPool = [{ ...old, pool: 'templates' }, replica];
  const building = { ...next, tags: ['building'] };
  const policy = { templates: { exclude: { tags: ['building'] } } };
  const empty = buildOriginal(vmid, { config: { smbios1: 'uuid=empty' } });

  test.each<[string, ObservedTemplate[][]]>([
    ['has a later ctime', [before, [next, replica]]],
    ['is a clone of an older image', [before, [early, replica]]],
    ['is in the same pool', [inPool, [{ ...next, pool: 'templates' }, replica]]],
    ['has lost its excluded tag', [before, [building, replica], [next, replica]]],
    ['follows a failed build', [before, [empty, replica], [next, replica]]],
    ['follows a backup', [before, [backup, replica], [next, replica]]],
    ['appears while the replica is being copied', [[old], [next], [next, replica]]],
    ['is renamed afterwards', [before, [next, replica], [{ ...next, name: 'lts' }, replica]]],
  ])('replaces the replica if it %s', (_name, scans) => {
    expect(scanAll(scans, { policy })).toBe(`OUTDATED ${vmid}`);
  });

  test.each<[string, ObservedTemplate[][]]>([
    ['is an older backup', [before, [backup, replica]]],
    ['is restored while the replica is offline', [before, [backup, unread(replica)]]],
    ['has an unknown history', [before, [{ ...early, history: undefined }, replica]]],
    ['is found after the loss of the database', [[next, replica]]],
  ])('needs approval to replace the replica if it %s', (_name, scans) => {
    expect(scanAll(scans)).toBe(`OUTDATED ${vmid} needs approval`);
  });

  test.each<[string, ObservedTemplate]>([
    ['has another name', { ...next, name: 'firewall' }],
    ['is a container', { ...next, kind: 'lxc' }],
    ['is in another pool', { ...next, pool: 'tenant' }],
    ['has no data disk', empty],
    [
      'has a missing disk',
      { ...next, details: next.details && { ...next.details, missingDisks: ['scsi0'] } },
    ],
    ['is unverified', { ...next, proof: { evidence: 'none', problem: 'Unproven marker' } }],
    ['is not selected', building],
  ])('leaves the replica alone if it %s', (_name, other) => {
    expect(scanAll([before, [other, replica]], { policy })).toBe('ORPHANED 9000');
  });
});

/** Tests templates with the same name that were created manually on several nodes. */
import { describe, expect, it } from 'vitest';
import type { ReplicationPolicyInput } from '../../../../src/features/placements/policy/policy.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import { cluster, input, template } from './support/observed.ts';

const byHand = [
  template({ vmid: 100, node: 'pve1', name: 'debian' }),
  template({ vmid: 101, node: 'pve2', name: 'debian' }),
];

function plan(policy: ReplicationPolicyInput, templates = byHand) {
  const planned = planReplication(input(cluster(...templates), { policy }));
  const steps = planned.steps.map((step) => `${step.sourceVmid}→${step.targetNode}`).sort();
  return { ...planned, steps };
}

describe('originals with the same name', () => {
  it('are replicated separately with a warning by default', () => {
    const { steps, placements } = plan({});
    expect(steps).toEqual(['100→pve2', '100→pve3', '101→pve1', '101→pve3']);
    const [warning] = placements.find(({ method }) => method !== undefined)?.warnings ?? [];
    expect(warning?.code).toBe('SAME_NAME');
    expect(warning?.message).toMatch(/100 on pve1, 101 on pve2.*sameName: merge/);
  });

  it('count as one template if sameName is "merge"', () => {
    const { steps, placements } = plan({ sameName: 'merge' });
    expect(steps).toEqual(['100→pve3']);
    const unwanted = placements.filter(({ reason }) => reason?.code === 'SAME_NAME');
    expect(unwanted.map(({ sourceVmid, node }) => `${sourceVmid} ${node}`)).toEqual([
      '100 pve2',
      '101 pve1',
      '101 pve3',
    ]);
  });

  it('are not merged with the base templates of classes', () => {
    const marker = { kind: 'class-base', source: 900, classId: 5 } as const;
    const base = template({ vmid: 300, node: 'pve3', name: 'debian', marker });
    expect(plan({ sameName: 'merge' }, [...byHand, base]).steps).toEqual(['100→pve3']);
  });

  it('stay merged while one of their nodes is offline', () => {
    const replica = template({ vmid: 102, node: 'pve3', name: 'copy', marker: { source: 100 } });
    const seen = cluster(...byHand, replica);
    const off = {
      ...seen,
      nodes: seen.nodes.map((node) => (node.name === 'pve1' ? { ...node, state: 'OFFLINE' as const } : node)),
      templates: seen.templates.map((item) => (item.node === 'pve1' ? { ...item, isRead: false } : item)),
    };
    expect(planReplication(input(off, { policy: { sameName: 'merge' } })).steps).toEqual([]);
  });

  it('are merged only if they have the same guest type and are on different nodes', () => {
    const other = [
      template({ vmid: 100, node: 'pve1', name: 'debian' }),
      template({ vmid: 101, node: 'pve1', name: 'debian' }),
      template({
        vmid: 102,
        node: 'pve2',
        name: 'debian',
        kind: 'lxc',
        config: { rootfs: 'thin:base-102-disk-0,size=1G' },
      }),
    ];
    const { steps, placements } = plan({ sameName: 'merge' }, other);
    expect(steps).toHaveLength(6);
    expect(placements.flatMap(({ warnings = [] }) => warnings)).toEqual([]);
  });

  it('are not confused with a replica that also has the same name', () => {
    const generation = byHand[0]?.details?.generation;
    const replica = template({
      vmid: 102,
      node: 'pve3',
      name: 'debian',
      marker: { source: 100, generation },
    });
    const { placements } = plan({ sameName: 'merge' }, [...byHand, replica]);
    expect(placements.find(({ vmid }) => vmid === 102)).toMatchObject({ status: 'PRESENT', sourceVmid: 100 });
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  findReplicaCandidates,
  formatLegacyReplicaName,
  type LegacyTemplate,
} from '../../../../src/features/legacy-import/plan/replica-candidates.ts';

function template(vmid: number, name: string, more: Partial<LegacyTemplate> = {}): LegacyTemplate {
  return { vmid, name, clusterIp: '10.0.0.1', node: 'pve1', isReplica: false, sourceVmid: null, ...more };
}

describe('formatLegacyReplicaName', () => {
  it.each([
    ['ubuntu-22.04-template', 'pve2', 'ubuntu-22-04-template-replica-pve2'],
    ['Windows 11 Pro', 'pve1', 'windows-11-pro-replica-pve1'],
    ['Ünïcöde ✓', 'node-b', 'n-c-de-replica-node-b'],
    ['x'.repeat(70), 'pve1', 'x'.repeat(63)],
  ])('converts the template name %s and node %s to the replica name %s', (name, node, copy) => {
    expect(formatLegacyReplicaName(name, node)).toBe(copy);
  });

  it('returns a valid name for any input', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.string(), (name, node) => {
        expect(formatLegacyReplicaName(name, node)).toMatch(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/);
      }),
    );
  });
});

describe('findReplicaCandidates', () => {
  it('finds the original template of an incorrectly recorded replica', () => {
    const found = findReplicaCandidates([
      template(100, 'x'),
      template(201, 'x-replica-pve2', { node: 'pve2', isReplica: true, sourceVmid: 100 }),
      template(202, 'x-replica-pve2-replica-pve3', { node: 'pve3', isReplica: true, sourceVmid: 201 }),
      template(203, 'x-replica-pve3', { node: 'pve3' }),
    ]);
    expect(found.map(({ vmid, chain, originalVmid }) => [vmid, chain, originalVmid])).toEqual([
      [202, ['x-replica-pve2-replica-pve3', 'x-replica-pve2', 'x'], 100],
      [203, ['x-replica-pve3', 'x'], 100],
    ]);
  });

  it('recognizes a replica by name if its original is missing', () => {
    expect(findReplicaCandidates([template(201, 'gone-replica-pve2')])).toMatchObject([
      { vmid: 201, chain: ['gone-replica-pve2', 'gone'], originalVmid: undefined },
    ]);
  });

  it('matches names that were truncated to 63 characters', () => {
    const name = 'a'.repeat(60);
    const copy = formatLegacyReplicaName(name, 'pve2');
    expect(copy).toBe(`${name}-re`);
    const found = findReplicaCandidates([template(1, name), template(2, copy, { node: 'pve2' })]);
    expect(found).toMatchObject([{ vmid: 2, originalVmid: 1 }]);
  });

  it('does not match originals in other clusters', () => {
    const elsewhere = template(201, 'x-replica-pve2', { clusterIp: '10.0.0.2', node: 'pve2' });
    expect(findReplicaCandidates([template(100, 'x'), elsewhere])).toMatchObject([
      { originalVmid: undefined },
    ]);
  });

  it('excludes originals, class templates and correctly recorded replicas', () => {
    expect(
      findReplicaCandidates([
        template(100, 'x'),
        template(201, 'x-replica-pve2', { isReplica: true, sourceVmid: 100 }),
        template(401, 'py-base-replica-pve2', { isClassTemplate: true }),
      ]),
    ).toEqual([]);
  });

  it('does not loop forever if templates have the same name', async () => {
    const names = fc.array(
      fc.constantFrom('x', 'x-replica-a', 'x-replica-a-replica-b', 'x-replica-b', '-replica-a'),
    );
    await fc.assert(
      fc.property(names, (list) => {
        const found = findReplicaCandidates(
          list.map((name, index) => template(index + 100, name, { node: index % 2 ? 'a' : 'b' })),
        );
        expect(found.every((item) => item.chain.length > 1)).toBe(true);
      }),
    );
  });
});

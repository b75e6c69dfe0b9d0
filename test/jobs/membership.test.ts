import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assignClusters, type EligibleServer } from '../../src/jobs/membership.ts';

const names = (prefix: string, count: number) => Array.from({ length: count }, (_, index) => prefix + index);
const several = (most: number) => fc.integer({ min: 1, max: most });

function countShares(shared: ReadonlyMap<string, string>, owners: readonly string[]): number[] {
  return owners.map((owner) => [...shared.values()].filter((holder) => holder === owner).length);
}

test('assignClusters distributes clusters evenly, assigning each cluster to exactly one server', async () => {
  await fc.assert(
    fc.property(several(40), several(8), (clusters, servers) => {
      const [clusterIds, owners] = [names('c', clusters), names('s', servers)];
      const shared = assignClusters(owners.map((owner) => ({ owner, clusterIds })));
      expect([...shared.keys()].toSorted()).toEqual(clusterIds.toSorted());
      const shares = countShares(shared, owners);
      expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(1);
    }),
  );
});

test('assignClusters assigns a cluster only to a server that is configured for it', async () => {
  const ids = names('c', 12);
  const candidates = fc
    .array(fc.subarray(ids), { maxLength: 6 })
    .map((lists) => lists.map((clusterIds, index): EligibleServer => ({ owner: `s${index}`, clusterIds })));
  await fc.assert(
    fc.property(candidates, (servers) => {
      const shared = assignClusters(servers);
      for (const id of ids) {
        const able = servers.filter(({ clusterIds }) => clusterIds.includes(id)).map(({ owner }) => owner);
        if (able.length === 0) expect(shared.has(id)).toBe(false);
        else expect(able).toContain(shared.get(id));
      }
      const again = servers.map(({ owner, clusterIds }) => ({ owner, clusterIds: clusterIds.toReversed() }));
      expect(assignClusters(again)).toEqual(shared);
    }),
  );
});

test('a server is assigned the same clusters after a restart', () => {
  const clusterIds = names('c', 20);
  const share = (process: number) => {
    const owners = ['a.test/1/x', `b.test/${process}/token${process}`, 'c.test/3/z'];
    const shared = assignClusters(owners.map((owner) => ({ owner, clusterIds })));
    return [...shared].map(([id, owner]) => `${id} ${owner.slice(0, 1)}`);
  };
  expect(share(7)).toEqual(share(8));
});

test('surviving servers keep most of their clusters if a server fails', () => {
  const clusterIds = names('c', 60);
  const share = (owners: readonly string[]) => assignClusters(owners.map((owner) => ({ owner, clusterIds })));
  const [before, after] = [share(['a', 'b', 'c', 'd']), share(['a', 'b', 'c'])];
  const moved = clusterIds.filter((id) => before.get(id) !== 'd' && before.get(id) !== after.get(id));
  expect(moved.length).toBeLessThan(15);
});

import assert from 'node:assert';
import { expect, test } from 'vitest';
import { planReplicaUpdate } from '../../../../src/features/replication/plan/drift.ts';
import { cluster, input, template } from './support/observed.ts';

test.each([
  ['OUTDATED', 'VERIFIED', ['cores']],
  ['MODIFIED', 'VERIFIED', undefined],
  ['OUTDATED', 'UNTRUSTED', undefined],
] as const)('a %s replica of a %s original has %j overwritten', (ofReplica, ofSource, keys) => {
  const given = input(
    cluster(...[1, 2].map((n) => template({ vmid: 100 * n, node: `pve${n}`, config: { cores: String(n) } }))),
  );
  const [source, replica] = given.originals;
  assert(source && replica);
  const update = planReplicaUpdate(
    { ...replica, integrity: ofReplica },
    { ...source, integrity: ofSource },
    given,
  );
  expect(update?.step.recipe.keys).toEqual(keys);
});

/** Tests which family an alias belongs to in a cluster, and what is in its way before the first build. */
import { describe, expect, test } from 'vitest';
import { findAliasConflict, suggestAlias } from '../../../../src/features/placements/aliases/conflicts.ts';
import { findAliasByName } from '../../../../src/features/placements/aliases/rules.ts';
import { evaluateCluster } from '../../../../src/features/placements/evaluate.ts';
import { toProxmoxName } from '../../../../src/features/placements/names.ts';
import type { SnapshotFamily, SnapshotTemplate } from '../../../../src/features/placements/snapshot.ts';
import { listConflictingGuestProblems, listRivalProblems } from '../../../../src/features/status/aliases.ts';
import type { ObservedGuest, ObservedTemplate } from '../../../../src/inventory/observation.ts';
import { buildSnapshot, clusterId, original, replica } from '../world.ts';

/** Evaluates the families `far` (version 7, built elsewhere) and `deb` (version 1, built here). Both want `os`. */
function evaluateBoth(templates: SnapshotTemplate[], change: Partial<SnapshotFamily> = {}, hasLink = true) {
  const world = { templates, isBuilt: true, aliases: { latest: 'os' }, channels: { latest: 1 } };
  const { cluster, catalog } = buildSnapshot({ ...world, policy: { namePattern: '<name>' } });
  const families = catalog.families.flatMap((family) => [
    {
      ...family,
      id: 2,
      name: 'far',
      homeClusters: ['far'],
      buildCluster: 'far',
      versions: [{ id: 7, name: '7', isRetired: false, isRevoked: false }],
      channels: [{ name: 'latest', versionId: 7, previous: null }],
    },
    { ...family, homeClusters: [clusterId], buildCluster: clusterId, ...change },
  ]);
  const link = { fromId: 'far', toId: clusterId, paused: false, templates: cluster.policy.templates };
  const result = evaluateCluster(cluster, { ...catalog, families, links: hasLink ? [link] : [] });
  const named = templates.flatMap(({ id, vmid, name }) => {
    const desired = result.names.get(id);
    return (desired ? toProxmoxName(desired) : name) === 'os' ? vmid : [];
  });
  const problems = [...listConflictingGuestProblems(result), ...listRivalProblems(result)];
  return {
    named,
    resolvesTo: findAliasByName(result.aliases, 'os', ['pve1'])?.family.name,
    problems: problems.map(({ severity, subject }) => `${severity} ${subject}`),
  };
}

const linked = (change: Partial<SnapshotTemplate> = {}) => original(7, { sourceClusterId: 'far', ...change });
const holds = { assignedName: 'os' };
const clash = ['WARNING family far'];

describe('an alias that two families have', () => {
  test.each<[string, Parameters<typeof evaluateBoth>, ReturnType<typeof evaluateBoth>]>([
    ['is no clash in separate clusters', [[original(1)]], { named: [100], resolvesTo: 'deb', problems: [] }],
    [
      "goes to the cluster's own family",
      [[original(1), linked()]],
      { named: [100], resolvesTo: 'deb', problems: clash },
    ],
    ['is kept free until its first build', [[linked()]], { named: [], resolvesTo: 'deb', problems: clash }],
    [
      'stays on a link copy that has no successor',
      [[linked(holds)]],
      { named: [700], resolvesTo: 'deb', problems: clash },
    ],
    [
      'goes to the first of two linked families',
      [[original(1), linked()], { homeClusters: ['third'], buildCluster: 'third' }],
      { named: [700], resolvesTo: 'far', problems: ['WARNING family deb'] },
    ],
    [
      'is given up by a family that gets another one',
      [[original(1, holds)], { aliases: { latest: 'new' } }],
      { named: [], resolvesTo: undefined, problems: [] },
    ],
    [
      'does not pass from a removed family to one that cannot reach the cluster',
      [[original(1, { ...holds, versionId: null })], { aliases: {}, dormant: true }, false],
      { named: [], resolvesTo: undefined, problems: [] },
    ],
  ])('%s', (_title, input, expected) => {
    expect(evaluateBoth(...input)).toEqual(expected);
  });
});

test("before the first build, a user's template of that name is reported, and its copies avoid the name", () => {
  const templates = [original(9, { name: 'os', versionId: null }), replica(9, 2, { name: 'os' })];
  expect(evaluateBoth(templates)).toEqual({
    named: [900],
    resolvesTo: undefined,
    problems: ['ERROR family deb'],
  });
});

describe('in a scan', () => {
  const guest = (name: string, change: Partial<ObservedGuest> = {}): ObservedGuest => ({
    vmid: 100,
    kind: 'qemu',
    node: 'pve1',
    name,
    running: false,
    tags: [],
    ...change,
  });
  const nodes = [{ name: 'pve1', state: 'ONLINE' as const, guests: 1, listed: true }];
  const familyIn = (cluster: string) => [{ name: 'other', aliases: { latest: 'os' }, source: { cluster } }];
  const findIn =
    (guests: ObservedGuest[], templates: ObservedTemplate[] = [], families = familyIn('far')) =>
    (alias: string) =>
      findAliasConflict(alias, { name: 'deb', scan: { clusterId, nodes, guests, templates }, families });
  const template = (name: string) => ({ ...guest(name), name, isRead: false });

  test.each([
    ['a VM', 'os', findIn([guest('os')]), 'GUEST'],
    ['a container', 'os', findIn([guest('os', { kind: 'lxc' })]), 'GUEST'],
    ['a template', 'os', findIn([guest('os')], [template('os')]), 'GUEST'],
    ['a guest named for a node', 'os-<node>', findIn([guest('os-pve1')]), 'GUEST'],
    ['a guest without the node in its name', 'os-<node>', findIn([guest('os')]), undefined],
    ['a holder, whose regular name is another', 'os', findIn([guest('os')], [template('deb-1')]), undefined],
    ['a family of this cluster', 'os', findIn([], [], familyIn(clusterId)), 'FAMILY'],
    ['a family of another cluster', 'os', findIn([]), undefined],
  ])('%s and the alias %s', (_title, alias, find, code) => {
    expect(find(alias)?.code).toBe(code);
  });

  test('the suggested alias is free', () => {
    expect(suggestAlias('os-<node>', findIn([]))).toBe('os-cloud-<node>');
    expect(suggestAlias('os', findIn([guest('os-cloud')]))).toBe('os-cloud2');
  });
});

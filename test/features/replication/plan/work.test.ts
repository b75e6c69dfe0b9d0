/** Tests the rules that exclude or block a placement. */
import { describe, expect, it } from 'vitest';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import { input, node, observe, row, storage, template, type TemplateInput } from './support/observed.ts';

const failure = { code: 'UNREACHABLE', message: 'no response' } as const;

/** Returns the reason code for placing a template from pve1 on pve2. */
function place(source: Partial<TemplateInput>, policy = {}) {
  const storages = ['pve1', 'pve2'].flatMap((name) => [
    storage(`${name}/local`),
    storage(`${name}/san`, { type: 'nfs', shared: true }),
    storage(`${name}/nas`, { type: 'nfs', shared: true, active: name !== 'pve2' }),
  ]);
  const templates = [template({ vmid: 100, node: 'pve1', ...source })];
  const observation = observe({ nodes: [node('pve1'), node('pve2')], storages, templates });
  const { placements } = planReplication(input(observation, { policy }));
  return placements.find((item) => item.node === 'pve2')?.reason?.code;
}

describe('a template on shared storage', () => {
  const policy = { sharedStorage: 'skip' };
  const onSan = { scsi0: 'san:100/base-100-disk-0.qcow2,size=10G' };

  it.each([
    [{}, 'SHARED_STORAGE'],
    [{ ide2: 'local:iso/debian.iso,media=cdrom' }, undefined],
    [{ ide2: 'san:iso/debian.iso,media=cdrom' }, 'SHARED_STORAGE'],
    [{ ide2: 'local:100/vm-100-cloudinit.qcow2,media=cdrom' }, undefined],
    [{ ide2: 'none,media=cdrom' }, 'SHARED_STORAGE'],
    [{ unused0: 'local:100/vm-100-disk-1.raw' }, 'SHARED_STORAGE'],
    [{ scsi1: 'local:100/base-100-disk-1.raw,size=1G' }, undefined],
  ])(
    'is skipped only if all attached volumes are shared (extra drives: %j, expected reason: %s)',
    (overrides, code) => {
      expect(place({ config: { ...onSan, ...overrides } }, policy)).toBe(code);
      expect(place({ config: { ...onSan, ...overrides } })).toBeUndefined();
    },
  );

  it('is blocked while one of its storages is unavailable', () => {
    const config = { ...onSan, scsi1: 'nas:100/base-100-disk-1.qcow2,size=1G' };
    expect(place({ config }, policy)).toBe('STORAGE_UNAVAILABLE');
  });

  it('is replicated if it has no disks', () => {
    expect(place({ config: { ide2: 'none,media=cdrom' } }, policy)).toBeUndefined();
  });
});

it('replication of an unreadable template is blocked', () => {
  const rows = [row(100, { node: null }), row(101, { node: 'pve1' })];
  const observation = observe({ nodes: [node('pve1'), node('pve2')] });
  const { placements } = planReplication(input(observation, { rows, policy: { sharedStorage: 'skip' } }));
  const reasons = placements.filter((item) => item.node === 'pve2').map(({ reason }) => reason?.message);
  expect(reasons).toEqual([
    'The scan could not read template 100 on node unknown',
    'The scan could not read template 101 on node pve1',
  ]);
});

it('the plan reports why a cluster is unreachable if the cause is known', () => {
  const blockerMessage = (overrides: object) =>
    planReplication(input(observe({ reachable: false, ...overrides }))).blocker?.message;
  expect([blockerMessage({}), blockerMessage({ failure })]).toEqual([
    'Cluster lab is unreachable',
    'no response',
  ]);
});

it('replication of a locked template is blocked', () => {
  const source = template({ vmid: 100, node: 'pve1' });
  const details = source.details && { ...source.details, lock: 'clone' };
  expect(place({ more: { lock: 'backup' } })).toBe('SOURCE_LOCKED');
  expect(place({ more: { details } })).toBe('SOURCE_LOCKED');
  expect(place({})).toBeUndefined();
});

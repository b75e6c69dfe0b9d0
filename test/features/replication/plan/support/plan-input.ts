import * as fc from 'fast-check';
import type { ReplicationPolicyInput } from '../../../../../src/features/placements/policy/policy.ts';
import type { ClusterFacts } from '../../../../../src/inventory/cluster-facts.ts';
import type { ClusterObservation, ObservedTemplate } from '../../../../../src/inventory/observation.ts';
import { gibibyte, node, observe, row, storage, template } from './observed.ts';
import { toPlanInput, type CaseInput } from './plan-case.ts';

/** Node names of every generated cluster. */
export const names = ['pve1', 'pve2', 'pve3', 'pve4'];
const kinds = { local: 'dir', thin: 'lvmthin', tank: 'zfspool', vg: 'lvm', san: 'nfs', ceph: 'rbd' };
const shared = new Set(['san', 'ceph']);

const nodes = fc
  .tuple(
    ...names.map((name) =>
      fc.record({
        name: fc.constant(name),
        state: fc.oneof(
          { weight: 8, arbitrary: fc.constant('ONLINE' as const) },
          fc.constantFrom('OFFLINE' as const, 'UNKNOWN' as const),
        ),
        unlisted: fc.boolean().map((item) => item && name === 'pve4'),
      }),
    ),
  )
  .map((all) =>
    all.map(({ name, state, unlisted }) => node(name, { state, listed: state === 'ONLINE' && !unlisted })),
  );

const storages = fc
  .array(
    fc.tuple(fc.constantFrom(...names), fc.constantFrom(...Object.keys(kinds)), fc.nat(200), fc.nat(9)),
    { maxLength: 16 },
  )
  .map((all) => [
    ...names.map((name) => storage(`${name}/local`, { available: 400 * gibibyte })),
    ...all
      .filter(([, name]) => name !== 'local')
      .filter(
        ([nodeName, name], index, list) =>
          list.findIndex((item) => item[0] === nodeName && item[1] === name) === index,
      )
      .map(([nodeName, name, free, roll]) => {
        const type =
          kinds[name === 'thin' || name === 'tank' || name === 'vg' || name === 'san' ? name : 'ceph'];
        return storage(`${nodeName}/${name}`, {
          type,
          shared: shared.has(name),
          available: free * gibibyte,
          active: roll > 0,
        });
      }),
  ]);

const disk = fc.constantFrom(
  'local:ID/base-ID-disk-0.qcow2',
  'local:ID/base-ID-disk-0.raw',
  'thin:base-ID-disk-0',
  'tank:base-ID-disk-0',
  'vg:vm-ID-disk-0',
  'san:ID/base-ID-disk-0.qcow2',
  'ceph:base-ID-disk-0',
);

/** Configuration options that depend on host resources. */
const hostOptions: fc.Arbitrary<Record<string, string>> = fc.constantFrom<Record<string, string>[]>(
  {},
  {},
  {},
  { serial0: '/dev/ttyS0' },
  { usb0: 'host=046d:c52b' },
  { hostpci0: 'mapping=gpu,pcie=1' },
  { sata0: 'cdrom,media=cdrom' },
  { sata1: 'oldnfs:iso/debian.iso,media=cdrom' },
  { hookscript: 'local:snippets/hook.pl', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr1' },
  { cicustom: 'user=local:snippets/user.yaml' },
);

const someNodes = fc.subarray(names);
const optionalEntry = <Value>(key: string, value: Value) =>
  fc.boolean().map((item) => (item ? new Map([[key, value]]) : new Map<string, Value>()));

const facts: fc.Arbitrary<ClusterFacts> = fc
  .record({
    isos: fc.constant(new Map()),
    bridges: fc.oneof(
      optionalEntry('pve1', new Set(['vmbr0'])),
      optionalEntry('pve2', new Set(['vmbr0', 'vmbr1'])),
    ),
    pendingBridges: fc.constant(new Set<string>()),
    hiddenBridges: fc.constant(new Set<string>()),
    files: fc.oneof(
      optionalEntry('pve1/local', new Set(['local:snippets/hook.pl'])),
      optionalEntry('pve3/local', new Set<string>()),
    ),
    cpuFlags: fc.constant(new Map<string, Set<string>>()),
    versions: fc.constant(new Map<string, string>()),
    machines: fc.constant(new Map<string, Set<string>>()),
    missingStorages: fc.constantFrom(new Set<string>(), new Set(['oldnfs'])),
    mappings: someNodes.chain((list) => optionalEntry('pci/gpu', new Set(list))),
    privileges: fc
      .tuple(
        fc.constantFrom('Mapping.Use', 'Mapping.Audit'),
        fc.constantFrom('Sys.Console', 'Sys.Audit'),
        fc.boolean(),
      )
      .map(([mapping, root, known]): ClusterFacts['privileges'] =>
        known
          ? new Map([
              ['/mapping/pci/gpu', new Set<string>([mapping])],
              ['/', new Set<string>([root])],
            ])
          : new Map(),
      ),
    isRoot: fc.nat(5).map((roll) => roll === 0),
  })
  .chain((known) =>
    fc.subarray(names, { maxLength: 1 }).map((list) => ({ ...known, maintenance: new Set(list) })),
  );

interface Origin {
  nodeName: string;
  volume: string;
  size: number;
  kind: 'qemu' | 'lxc';
  cd: boolean;
  lock: boolean;
  tag: string;
  host: Record<string, string>;
  duplicate: boolean;
}

const origin: fc.Arbitrary<Origin> = fc.record({
  nodeName: fc.constantFrom(...names),
  volume: disk,
  size: fc.integer({ min: 1, max: 60 }),
  kind: fc.constantFrom('qemu' as const, 'qemu' as const, 'lxc' as const),
  cd: fc.boolean(),
  lock: fc.nat(9).map((roll) => roll === 0),
  tag: fc.constantFrom('gold', 'test'),
  host: hostOptions,
  duplicate: fc.nat(3).map((roll) => roll === 0),
});

function buildOriginal(origin: Origin, index: number): ObservedTemplate {
  const { nodeName, volume, size, kind, cd, lock, tag, host, duplicate } = origin;
  const vmid = 100 + index;
  const config = {
    [kind === 'qemu' ? 'scsi0' : 'rootfs']: `${volume.replaceAll('ID', String(vmid))},size=${size}G`,
    ...(cd && kind === 'qemu' && { ide2: 'local:iso/image.iso,media=cdrom' }),
    smbios1: `uuid=${vmid}`,
    ...host,
  };
  const overrides = { tags: [tag], lock: lock ? 'backup' : undefined };
  return template({
    vmid,
    node: nodeName,
    name: duplicate ? 'duplicate' : `t${vmid}`,
    kind,
    config,
    more: overrides,
  });
}

/** Existing copies: current, outdated, unmarked (database row only), class bases or orphans. */
const copy = fc.record({
  nodeName: fc.constantFrom(...names),
  of: fc.nat(7),
  variant: fc.constantFrom(
    'current' as const,
    'outdated' as const,
    'row' as const,
    'class' as const,
    'orphan' as const,
  ),
});

const policy: fc.Arbitrary<ReplicationPolicyInput> = fc.record({
  mode: fc.constantFrom(
    'ALL_NODES' as const,
    'ALL_NODES' as const,
    'SELECTED' as const,
    'ON_DEMAND' as const,
  ),
  templates: fc.constantFrom<ReplicationPolicyInput['templates']>(
    {},
    { include: { tags: ['gold'] } },
    { exclude: { vmids: [100, 102] } },
  ),
  nodes: fc.constantFrom<ReplicationPolicyInput['nodes']>(
    {},
    { exclude: ['pve3'] },
    { include: ['pve1', 'pve2'] },
  ),
  storage: fc.constantFrom<ReplicationPolicyInput['storage']>(
    {},
    {},
    { '*': 'san' },
    { pve2: 'thin', '*': 'local' },
  ),
  sharedStorage: fc.constantFrom('replicate' as const, 'skip' as const),
  fullCloneOnly: fc.constantFrom('replicate' as const, 'skip' as const),
  outdated: fc.constantFrom('replace' as const, 'keep' as const),
  orphans: fc.constantFrom('remove' as const, 'keep' as const),
  overcommit: fc.constantFrom(undefined, undefined, 1, 3),
  sameName: fc.constantFrom('separate' as const, 'merge' as const),
});

/** Generates arbitrary nodes, storages, originals, copies, policies and requests. */
export const planInput: fc.Arbitrary<CaseInput> = fc
  .record({
    nodes,
    storages,
    originals: fc.array(origin, { minLength: 1, maxLength: 6 }),
    copies: fc.array(copy, { maxLength: 8 }),
    policy,
    running: fc.array(fc.tuple(fc.nat(7), fc.constantFrom(...names)), { maxLength: 3 }),
    request: fc.option(
      fc.record({
        vmids: fc.constantFrom(undefined, [100, 101]),
        nodes: fc.constantFrom(undefined, ['pve2']),
      }),
      {
        nil: undefined,
      },
    ),
    facts: fc.option(facts, { nil: undefined }),
  })
  .map(({ nodes, storages, originals, copies, running, ...rest }) => {
    const sources = originals.map(buildOriginal);
    const created = copies.map((item, index) => buildCopy(item, { sources, vmid: 500 + index }));
    const observation = observe({
      nodes,
      storages,
      templates: [...sources, ...created.map((item) => item.template)].map((item) =>
        hideOffline(item, nodes),
      ),
      gone: [99_999],
    });
    return toPlanInput({
      ...rest,
      observation,
      rows: created.flatMap((item) => item.row ?? []),
      running: running.map(([of, targetNode]) => ({
        sourceVmid: 100 + of,
        targetNode,
        vmid: null,
      })),
    });
  });

function hideOffline(item: ObservedTemplate, all: ClusterObservation['nodes']): ObservedTemplate {
  return { ...item, isRead: all.some(({ name, state }) => name === item.node && state === 'ONLINE') };
}

function buildCopy(
  {
    nodeName,
    of,
    variant,
  }: { nodeName: string; of: number; variant: 'current' | 'outdated' | 'row' | 'class' | 'orphan' },
  { sources, vmid }: { sources: ObservedTemplate[]; vmid: number },
) {
  const original = sources[of % sources.length];
  const source = variant === 'orphan' ? 99_999 : (original?.vmid ?? 100);
  const known = original?.details?.generation ?? '';
  const generation = variant === 'outdated' ? 'f'.repeat(16) : known;
  const role = variant === 'class' ? { kind: 'class-base' as const, classId: 5 } : {};
  const marker = variant === 'row' ? undefined : { source, generation, ...role };
  return {
    template: template({ vmid, node: nodeName, marker }),
    row: variant === 'row' ? row(vmid, { isReplica: true, sourceVmid: source, node: nodeName }) : undefined,
  };
}

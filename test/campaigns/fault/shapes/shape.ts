/** Generates the installations that people have, together with the storage that each node uses for its guests. */
import type { Random } from '../../../../src/lib/clock.ts';
import { createRandom } from '../../../features/replication/support/random.ts';

const systemStorages = ['local-lvm', 'local-zfs', 'vm-dir'] as const;
const sharedStorages = ['nas', 'ceph', 'san'] as const;
export type StorageId = (typeof systemStorages | typeof sharedStorages)[number] | 'bulk' | 'tank';

export interface NodeShape {
  readonly name: string;
  /** The storages that accept disks. They are inactive if the node has no guest storage. */
  readonly storages: readonly StorageId[];
  /** Where the administrator puts new guests. Undefined if the node has no storage for them. */
  readonly guestStorage?: StorageId | 'local';
  /** The number of guests, all of which boot from the guest storage. */
  readonly guests?: number;
  /** When the guest storage fills up: before the setup, or before the second version. */
  readonly full?: 'at-setup' | 'later';
}

/** A template that the administrator made before the setup. Its name is also its tag. */
export interface ExistingTemplate {
  readonly vmid: number;
  readonly node: string;
  readonly name: string;
  readonly storage: string;
  /** The content of its disk, which no other existing template has. */
  readonly image: string;
  /** A drive on local storage, beside a disk on shared storage. */
  readonly localDrive?: { readonly kind: 'iso' | 'cloud-init'; readonly storage: string };
  /** The grantee's access: on the VMID, through the pool, or denied on the VMID of a pool member. */
  readonly access?: 'granted' | 'pooled' | 'denied';
}

/** What people did with a cluster before the setup. */
export interface Past {
  /** The value of the setup's `--select-by`. */
  readonly selectBy: 'vmid' | 'name' | 'tag';
  readonly templates: readonly ExistingTemplate[];
  /** Whether the permissions name a restricted user or that user's group. */
  readonly grantee?: 'user' | 'group';
  /** The number of VMIDs in the datacenter's `next-id` range. */
  readonly nextIds?: number;
}

/** A cluster, or a separate host if it has one node. */
export interface ClusterShape {
  readonly id: string;
  readonly version: string;
  readonly nodes: readonly NodeShape[];
  /** A user's guest that has the name of the image. */
  readonly namesake?: { readonly kind: 'template' | 'vm' | 'container'; readonly node: string };
  readonly past?: Past;
}

export type Shape = readonly ClusterShape[];

export function isShared(storage: string): boolean {
  return sharedStorages.some((id) => id === storage);
}

/** Returns the shape of one run of a campaign. */
export function generateShape(seed: number, index: number): Shape {
  const random = createRandom(seed * 10_007 + index);
  return generateClusters(random).map((cluster) =>
    random() < 0.75 ? { ...cluster, past: generatePast(random, cluster.nodes) } : cluster,
  );
}

function generateClusters(random: Random): Shape {
  if (random() < 0.8) return [generateCluster(random, 'lab', pick(random, [1, 2, 2, 3, 3, 3, 4, 5]))];
  return ['home', 'office', 'shed']
    .slice(0, pick(random, [2, 2, 3]))
    .map((id) => generateCluster(random, id, 1));
}

function pick<Item>(random: Random, items: readonly [Item, ...Item[]]): Item {
  return items[Math.floor(random() * items.length)] ?? items[0];
}

function generateCluster(random: Random, id: string, size: number): ClusterShape {
  const hasGuests = random() < 0.65;
  const nodes = addDefects(random, generateNodes(random, size, hasGuests), hasGuests);
  const [first, ...others] = nodes.flatMap(({ name, guestStorage }) => (guestStorage ? name : []));
  const namesake =
    first !== undefined && random() < 0.25
      ? {
          kind: pick(random, ['template', 'template', 'vm', 'container'] as const),
          node: pick(random, [first, ...others]),
        }
      : undefined;
  return { id, version: pick(random, ['8.4.21', '9.2.11']), nodes, namesake };
}

function generateNodes(random: Random, size: number, hasGuests: boolean): NodeShape[] {
  const shared = sharedStorages.filter((id) => random() < (id === 'nas' ? 0.35 : 0.2));
  const [main] = shared.toReversed();
  // A node that joined later may have no access to the shared storage.
  const outsider = size > 2 && random() < 0.2 ? Math.floor(random() * size) : undefined;
  const isDiskless = main !== undefined && outsider === undefined && random() < 0.2;
  const usesShared = isDiskless || random() < (main === 'nas' ? 0.3 : 0.7);
  const isMixed = random() < 0.5;
  const common = pick(random, systemStorages);
  return Array.from({ length: size }, (_, index): NodeShape => {
    const name = size === 1 ? 'pve' : `pve${index + 1}`;
    const guests = hasGuests ? pick(random, [1, 2, 3]) : 0;
    // Without guests, nothing would tell which of two shared storages is meant for them.
    if (isDiskless) return { name, storages: hasGuests ? shared : [main], guestStorage: main, guests };
    const system = isMixed ? pick(random, systemStorages) : common;
    const reachable = index === outsider ? [] : shared;
    // Nor would anything tell a bulk disk from a guest storage of its own kind.
    const canTell = hasGuests || system !== 'vm-dir';
    const extra =
      canTell && random() < 0.25 ? [pick<StorageId>(random, hasGuests ? ['bulk', 'tank'] : ['bulk'])] : [];
    const isOnShared = usesShared && index !== outsider && random() < 0.9;
    const used = hasGuests ? (isOnShared ? main : undefined) : reachable.find((id) => id === 'ceph');
    return { name, storages: [system, ...extra, ...reachable], guestStorage: used ?? system, guests };
  });
}

/** Fills one node and takes the storage of another. A cluster keeps a node that can build, but a host may not. */
function addDefects(random: Random, nodes: readonly NodeShape[], hasGuests: boolean): NodeShape[] {
  const isHost = nodes.length === 1;
  const draw = (chance: number) => (random() < chance ? Math.floor(random() * nodes.length) : undefined);
  const bare = draw(isHost ? 0.05 : 0.2);
  const full = nodes.length === 2 && bare !== undefined ? undefined : draw(isHost ? 0.08 : 0.4);
  const when = isHost ? 'at-setup' : pick(random, ['at-setup', 'later'] as const);
  return nodes.map((node, index) => {
    // A storage is often defined for all nodes, although one of them lacks its pool.
    if (index === bare) return { name: node.name, storages: node.storages.slice(0, pick(random, [0, 1, 1])) };
    const isLocal = node.guestStorage !== undefined && !isShared(node.guestStorage);
    return index === full && isLocal && hasGuests ? { ...node, full: when } : node;
  });
}

type TemplateDraft = Omit<ExistingTemplate, 'vmid' | 'image' | 'access'>;

function generatePast(random: Random, nodes: readonly NodeShape[]): Past {
  const homes = nodes
    .flatMap(({ name: node, guestStorage: storage }) => (storage ? { node, storage, order: random() } : []))
    .toSorted((a, b) => a.order - b.order)
    .map(({ node, storage }) => ({ node, storage }));
  const grantee = pick(random, [undefined, undefined, 'user', 'group'] as const);
  const drafts: TemplateDraft[] = [
    ...homes.slice(0, pick(random, [0, 2, 2, homes.length])).map((home) => ({ ...home, name: 'ubuntu' })),
    ...(grantee ? homes.slice(-1).map((home) => ({ ...home, name: 'exam' })) : []),
    ...(random() < 0.6 ? generatePartlyShared(random, nodes) : []),
  ];
  return {
    selectBy: pick(random, ['vmid', 'name', 'name', 'tag'] as const),
    templates: drafts.map((draft, index) => ({
      ...draft,
      vmid: 9001 + index,
      image: `${draft.name}-of-${draft.node}`,
      access: grantee && pick(random, ['denied', 'denied', 'pooled', 'granted', undefined] as const),
    })),
    grantee,
    nextIds: pick(random, [undefined, undefined, 1, 4]),
  };
}

function generatePartlyShared(random: Random, nodes: readonly NodeShape[]): TemplateDraft[] {
  const [first, ...others] = nodes.flatMap(({ name: node, storages, guestStorage }) => {
    const local = storages.find((storage) => !isShared(storage));
    return guestStorage ? storages.filter(isShared).map((storage) => ({ node, storage, local })) : [];
  });
  if (!first) return [];
  const { local, ...home } = pick(random, [first, ...others]);
  const localDrive: TemplateDraft['localDrive'] =
    local && random() < 0.5 ? { kind: 'cloud-init', storage: local } : { kind: 'iso', storage: 'local' };
  return [{ ...home, name: 'desktop', localDrive }];
}

function describePast({ id, past }: ClusterShape): string[] {
  if (!past) return [];
  const { selectBy, templates, grantee, nextIds } = past;
  return [
    `${id}: tools select by ${selectBy}${nextIds ? `, next-id range of ${nextIds}` : ''}`,
    ...templates.map(({ vmid, node, name, storage, localDrive, access }) =>
      [
        `${id}/${node}: template ${vmid} ${name} on ${storage}`,
        ...(localDrive ? [`${localDrive.kind} on ${localDrive.storage}`] : []),
        ...(access ? [`${access} for a ${grantee}`] : []),
      ].join(', '),
    ),
  ];
}

/** Formats a shape with one line for each node and template. An asterisk marks the guest storage. */
export function describeShape(shape: Shape): string[] {
  const lines = shape.flatMap(({ id, version, nodes, namesake }) =>
    nodes.map(({ name, storages, guestStorage, guests = 0, full }) => {
      const facts = [
        storages.map((storage) => (storage === guestStorage ? `${storage}*` : storage)).join(' ') ||
          'no storage',
        guestStorage ? `${guests} guests` : 'nothing active',
        ...(full ? [`full ${full}`] : []),
        ...(namesake?.node === name ? [`a ${namesake.kind} has the name`] : []),
      ];
      return `${id}/${name} (${version}): ${facts.join(', ')}`;
    }),
  );
  return [...lines, ...shape.flatMap(describePast)];
}

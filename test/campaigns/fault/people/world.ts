import { join } from 'node:path';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import type { GuestState } from '../../../../src/simulator/state.ts';
import { readWorld, type WorldInput } from '../../../../src/simulator/world/schema.ts';
import { describeFirewall } from '../../../support/oracle/firewall.ts';
import { listStockStorages, stockVersion, type StockStorage } from '../../../support/stock-storages.ts';

/**
 * Originals are built in `lab`, and a link sends the family's originals to `edge`. Four nodes are the minimum
 * for which a new replica becomes a source.
 */
export const locations = [
  { clusterId: 'lab', node: 'pve1', ip: '10.0.0.11' },
  { clusterId: 'lab', node: 'pve2', ip: '10.0.0.12' },
  { clusterId: 'lab', node: 'pve3', ip: '10.0.0.13' },
  { clusterId: 'lab', node: 'pve4', ip: '10.0.0.14' },
  { clusterId: 'edge', node: 'edge1', ip: '10.0.1.11' },
  { clusterId: 'edge', node: 'edge2', ip: '10.0.1.12' },
] as const;

export interface Location {
  readonly clusterId: string;
  readonly node: string;
}

export const labLocations = locations.filter(({ clusterId }) => clusterId === 'lab');
/** The node of `edge` that receives the transfers. */
export const linkEndpoint = 'edge1';
export const dayMs = 86_400_000;

/** The hostile user gets the lowest VMIDs, because lookups prefer them. Only the administrator's are trusted. */
export const firstVmids = { hostile: 100, hub: 200, administrator: 9000 } as const;

/** The family settings that the administrator edits. */
export interface Rules {
  readonly family: string;
  readonly keep: number;
}

export const intendedRules: Rules = { family: 'debian', keep: 2 };

export const administratorToken = 'PVEAPIToken=root@pam!admin=00000000-0000-4000-8000-000000000002';

/** The name under which tools clone a channel at first. */
export const alias = 'debian';

/** The tag by which `lab` selects originals in SELECTED mode. */
export const selectedTag = 'replicate';

/** `lab` never replicates originals whose name starts with this. */
export const excludedPrefix = 'test-';

/** A bridge that every node has at first, and that no template uses. */
export const secondBridge = 'vmbr1';

/** The `hostpci` value for a GPU that every node has, and that Template Hub's accounts may not use. */
export const mappedDevice = 'mapping=gpu';

/** The settings that decide where copies are required, when they are made, and under which name. */
export interface Policy {
  alias: string;
  /** Whether `lab` replicates only the originals that have `selectedTag`. */
  isSelective?: boolean;
  excludedNode?: string;
  /** Whether runs start daily, instead of whenever a transfer or an alias needs one. */
  isScheduled?: boolean;
  /** Whether namesakes count as one template, as they do by default. */
  isMerging?: boolean;
}

/** People move `stable`, while every new build moves `latest`. */
export const aliasedChannels = { 'local-lvm': 'stable', 'local-zfs': 'latest' } as const;

/** Returns the tags by which tools select the original of a build. */
export function listTags(image: string): string[] {
  return ['linux', image];
}

const fingerprint = Array.from({ length: 32 }, () => 'AB').join(':');

/** Builds two empty stock clusters with the documented roles. */
export async function buildWorld(storage: StockStorage): Promise<WorldInput> {
  const { clusters } = await readWorld(join(import.meta.dirname, '../../../data/worlds/link.yaml'));
  return {
    clusters: clusters.map((cluster) => ({
      ...cluster,
      version: stockVersion,
      storages: listStockStorages(storage),
      guests: [],
      mappings: [
        {
          type: 'pci' as const,
          id: 'gpu',
          nodes: locations.filter(({ clusterId }) => clusterId === cluster.id).map(({ node }) => node),
        },
      ],
      nodes: locations
        .filter(({ clusterId }) => clusterId === cluster.id)
        .map(({ node, ip }) => ({
          name: node,
          ip,
          fingerprint,
          bridges: ['vmbr0', secondBridge],
          pci: ['0000:01:00.0'],
        })),
    })),
  };
}

export function buildClustersFile({ family, keep }: Rules, policy: Policy, aliasedChannel: string): object {
  return {
    clusters: [locations[0], locations[4]].map(({ clusterId, ip }) => ({
      id: clusterId,
      host: ip,
      fingerprint,
      skip_duplicate_check: true,
      token: 'hub@pve!hub=00000000-0000-4000-8000-000000000001',
      trust: { vmidRanges: [{ first: firstVmids.administrator, last: 9999 }] },
      replication: {
        // These people reuse a name for a different build, never for a copy of the same one.
        sameName: policy.isMerging ? 'merge' : 'separate',
        vmidRange: { first: firstVmids.hub, last: 999 },
        templates: { exclude: { names: [`${excludedPrefix}*`] } },
        ...(policy.isSelective &&
          clusterId === 'lab' && {
            mode: 'SELECTED',
            templates: { include: { tags: [selectedTag] }, exclude: { names: [`${excludedPrefix}*`] } },
          }),
        nodes: {
          exclude: locations.flatMap((item) =>
            item.clusterId === clusterId && item.node === policy.excludedNode ? item.node : [],
          ),
        },
        ...(policy.isScheduled && { schedule: '0 12 * * *' }),
      },
    })),
    links: [
      {
        from: 'lab',
        to: 'edge',
        token: 'link@pve!lab=00000000-0000-4000-8000-000000000003',
        templates: { include: { names: ['debian-*'] } },
      },
    ],
    families: [
      {
        name: family,
        originals: { names: ['debian-*'] },
        version: { pattern: 'debian-(?<version>.+)' },
        channels: 'tags',
        aliases: { [aliasedChannel]: policy.alias },
        keep: { versions: keep },
        removeOriginals: true,
        graceDays: 1,
      },
    ],
  };
}

/** A guest as it really is, regardless of what its name and notes claim. */
export interface Guest extends GuestState {
  readonly clusterId: string;
  /** The SMBIOS UUID, which no two guests of the campaign share, or the address of a container. */
  readonly id: string;
  /** The content of the disk, or undefined if the disk is missing or incomplete. */
  readonly image: string | undefined;
}

export function listGuests(simulator: Simulator): Guest[] {
  return simulator.state().clusters.flatMap(({ id: clusterId, guests, volumes }) =>
    guests.map((guest) => {
      const disk = guest.config['scsi0']?.split(',')[0];
      const volume = volumes.find(({ volid, node }) => volid === disk && node === guest.node);
      return {
        ...guest,
        clusterId,
        id: guest.config['smbios1'] ?? `${clusterId}/${guest.vmid}`,
        image: volume?.image,
      };
    }),
  );
}

/** Describes the settings that people edit, and that clones inherit: the cloud-init user and the firewall. */
export function describeSettings(guest: Pick<GuestState, 'config' | 'firewall'>): string {
  return [guest.config['ciuser'], describeFirewall(guest)].filter(Boolean).join(', ');
}

export function hasTag({ config }: Guest, tag: string): boolean {
  return config['tags']?.split(';').includes(tag) ?? false;
}

export function describeGuest({ name, vmid, node, image = 'no disk' }: Guest): string {
  return `${name} (${vmid} on ${node}, ${image})`;
}

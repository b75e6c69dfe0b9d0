import type { ControlStepInput } from '../../../../src/simulator/control/schema.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import { buildTemplate, buildWorld, machine } from '../../../features/replication/support/small-world.ts';

/** The first cluster keeps its quorum with one node offline. */
export const clusters = [
  { id: 'lab', nodes: ['pve1', 'pve2', 'pve3'] },
  { id: 'office', nodes: ['pve1', 'pve2'] },
] as const;

export const weeks = 13;

/** The family that is built each week. */
export const family = {
  name: 'debian',
  originals: { names: ['debian-*'] },
  version: { pattern: 'debian-(?<version>.+)', order: 'DATE' },
  keep: { versions: 2 },
  removeOriginals: true,
  graceDays: 14,
} as const;

const mebibyte = 1024 ** 2;

/** Builds a world with one unmanaged VM per node and no templates. */
export function buildFamilyWorld(): WorldInput {
  return {
    clusters: clusters.flatMap(({ id, nodes }) => {
      const foreign = nodes.map((node, index) => machine(200 + index, node));
      const world = buildWorld({ storage: 'data', nodes: nodes.length, local: 0, shared: 0, foreign });
      return world.clusters.map((cluster) => ({ ...cluster, id, name: id }));
    }),
  };
}

/** One build of an original. */
export interface Build {
  readonly clusterId: string;
  readonly vmid: number;
  readonly node: string;
  readonly version: string;
  /** Unique build ID. It labels the disk content in the simulator, and only complete copies inherit it. */
  readonly stamp: string;
}

/**
 * Returns the control step that adds an original on local storage. `at` is its creation time in epoch
 * milliseconds.
 */
export function writeBuild({ clusterId, vmid, node, version, stamp }: Build, at: number): ControlStepInput {
  const template = buildTemplate(vmid, node, { storage: 'data', bytes: 40 * mebibyte });
  const uuid = `00000000-0000-4000-8000-${stamp.replace(/\D/g, '').padStart(12, '0')}`;
  const config = {
    ...template.config,
    ciuser: stamp,
    smbios1: `uuid=${uuid}`,
    meta: `creation-qemu=9.0.2,ctime=${Math.floor(at / 1000)}`,
  };
  const disks = template.disks?.map((disk) => ({ ...disk, image: stamp }));
  return {
    do: 'add-guest',
    cluster: clusterId,
    guest: { ...template, name: `debian-${version}`, config, disks },
  };
}

/** Judges a site by the simulator's disks and by what `status` prints. It knows no problem code. */
import { z } from 'zod';
import type { ClusterState, GuestState } from '../../../../src/simulator/state.ts';
import { adviceSchema } from '../../../support/remedies.ts';
import { imageName } from '../shapes/world.ts';

export const counters = ['stale_weeks', 'false_green', 'false_alarms', 'dead_ends', 'interventions'] as const;

export interface Finding {
  readonly counter: (typeof counters)[number];
  readonly message: string;
  /** Set for an intervention after a reinstallation or a restore. Every other finding fails the run. */
  readonly isAllowed?: boolean;
}

/** The part of `template-hub status --json` that the campaign reads. */
export const problemSchema = z.object({
  key: z.string(),
  code: z.string(),
  severity: z.string(),
  message: z.string(),
  commands: z.array(z.string()),
  remedies: adviceSchema.shape.remedies,
});
export type Problem = z.output<typeof problemSchema>;

export function describeProblem({ severity, key, message, commands }: Problem): string {
  return `${severity} ${key}: ${message} [${commands.join('; ')}]`;
}

function findDisk({ volumes }: ClusterState, { node, config }: GuestState) {
  const volid = config['scsi0']?.split(',')[0];
  return volumes.find((volume) => volume.volid === volid && (volume.node ?? node) === node);
}

/** Lists the templates that have the image's name. Those on a node that is off cannot be cloned. */
export function listHolders({ guests, nodes }: ClusterState): GuestState[] {
  const running = nodes.flatMap(({ name, online }) => (online ? name : []));
  return guests.filter(
    ({ template, name, node }) => template && name === imageName && running.includes(node),
  );
}

/** Lists what a tool finds by name for a node: the node's own templates, or else those on shared storage. */
export function listSources(state: ClusterState, node: string): GuestState[] {
  const holders = listHolders(state);
  const own = holders.filter((guest) => guest.node === node);
  return own.length > 0
    ? own
    : holders.filter((guest) => {
        const disk = findDisk(state, guest);
        return disk !== undefined && !disk.node;
      });
}

/** Describes each running node on which the name is missing, ambiguous or gives another image. */
export function listStaleNodes(state: ClusterState, image: string): string[] {
  return state.nodes.flatMap(({ name, online }) => {
    const found = listSources(state, name).map((guest) => findDisk(state, guest)?.image ?? 'no disk');
    if (!online || (found.length === 1 && found[0] === image)) return [];
    return `${name} has ${found.join(' and ') || 'nothing'} instead of ${image}`;
  });
}

/** What the health checks see: the simulator's state, the public lookups and the `problems` list. */
import { z } from 'zod';
import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import { adviceSchema, listRemedyCommands } from '../../../support/remedies.ts';
import type { Model } from './model.ts';
import type { Guest, Location } from './world.ts';

export const problemSchema = adviceSchema.extend({
  kind: z.string(),
  severity: z.string(),
  subject: z.string(),
  nodes: z.array(z.string()),
  vmid: z.int().nullable(),
  message: z.string(),
});

export type Problem = z.infer<typeof problemSchema>;

/** A lookup on a node. */
export interface Lookup extends Location {
  /** The channel, or the name of a template outside the family. */
  readonly name: string;
  readonly isChannel: boolean;
  /** Whether the lookup must succeed, because the policy requires a copy on the node. */
  readonly isRequired: boolean;
  /** The images that the name may stand for. */
  readonly images: readonly string[];
  /** The guest on the node that the lookup returns, if any. */
  readonly served: Guest | undefined;
}

export interface HealthView {
  readonly guests: readonly Guest[];
  readonly model: Model;
  /** The name of the channel that has the alias. */
  readonly aliasedChannel: string;
  /** The storage on which people create guests, and which they fill. */
  readonly storage: string;
  readonly offlineNodes: readonly string[];
  readonly fullNodes: readonly string[];
  /** The clusters in which the account has only the role for replication, which does not cover classes. */
  readonly restrictedClusters: readonly string[];
  /** The volumes in the simulator. `node` is null on shared storage. */
  readonly volumes: readonly { clusterId: string; node?: string | null; volid: string }[];
  readonly lookups: readonly Lookup[];
  readonly problems: readonly Problem[];
  /** Whether a run has just finished, so that no copy is still waiting. */
  readonly isAfterRun: boolean;
}

/** Lists the guests that a problem names. Copies that fail for one cause are one problem, whose remedy names all. */
export function listVmids({ subject, vmid, remedies }: Problem): (number | null)[] {
  const commands = ['replicas', 'link'].includes(subject) ? remedies.flatMap(listRemedyCommands) : [];
  const remedied = commands.flatMap(
    (command) => / run .*--vmid ([\d ]+)$/.exec(command)?.[1]?.split(' ') ?? [],
  );
  return [vmid, ...remedied.map(Number)];
}

/** A copy without a disk has no image, so its source tells which build it stood for. */
export function findImage(guest: Guest | undefined, guests: readonly Guest[]): string | undefined {
  return guest && (guest.image ?? findImage(findSource(guest, guests), guests));
}

export function isChannelProblem({ code }: Problem): boolean {
  return code.startsWith('CHANNEL_');
}

export function namesChannel({ subject, message }: Problem, { name }: Lookup): boolean {
  return new RegExp(`\\b${name}\\b`).test(`${subject} ${message}`);
}

type Address = Pick<Problem, 'clusterId' | 'vmid'>;

export function hasAddress(item: Address, address: Address): boolean {
  return item.clusterId === address.clusterId && item.vmid === address.vmid;
}

export function findGuest(address: Address, guests: readonly Guest[]) {
  return guests.find((guest) => hasAddress(guest, address));
}

export function readMarker({ config, vmid }: Guest) {
  return parseMarker(config['description'], vmid);
}

/** Returns the guest at the VMID from which a replica or link copy was made. */
export function findSource(guest: Guest, guests: readonly Guest[]): Guest | undefined {
  const marker = readMarker(guest);
  const clusterId = (marker?.kind === 'link-copy' ? marker.transfer?.from : undefined) ?? guest.clusterId;
  const source = findGuest({ clusterId, vmid: marker?.source ?? null }, guests);
  return source === guest ? undefined : source;
}

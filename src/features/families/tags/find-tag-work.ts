import { finalPhases } from '../../replication/phases.ts';
import type { ReplicaTags } from '../../replication/policy/replica-tags.ts';
import type { Database } from '../../../store/database.ts';
import { judgeTags, type WantedTags } from '../rules/judge-tags.ts';
import { isSameTags, mergeTags, type TagFacts } from '../rules/merge-tags.ts';
import { readGuests, type FamilyTags, type KnownGuest } from './read-guests.ts';

/** A cluster whose templates are to have the right tags. */
export interface TaggedCluster {
  readonly clusterId: string;
  /** What its policy says of tags. */
  readonly policy: ReplicaTags | undefined;
  /** The tags of the family that a version is of, where that has some. */
  readonly findFamily: (versionId: number) => FamilyTags | undefined;
}

/** A template with what is wanted of its tags. */
export interface JudgedGuest {
  readonly guest: KnownGuest;
  readonly facts: Omit<TagFacts, 'current'>;
  readonly wanted: WantedTags;
  /** By what the last scan saw: how many tags more it would have; undefined where they are right. */
  readonly gain: number | undefined;
}

/** A template whose tags are wrong. */
export interface WrongGuest extends JudgedGuest {
  /** Whether its node is there. */
  readonly isReachable: boolean;
}

/** What there is to be done about the tags of a cluster's templates now. */
export interface TagWork {
  /** VMIDs of guests that are gone, and of which something is written down. */
  readonly gone: readonly number[];
  /** Templates whose tags are right, which is not written down. */
  readonly right: readonly JudgedGuest[];
  /** Those that get a tag first. */
  readonly wrong: readonly WrongGuest[];
}

type Facts = Pick<Database, 'template' | 'givenTags' | 'replicationStep' | 'node'>;

/** Finds what there is to be done by what is known now; undefined where that is nothing. `now` in epoch milliseconds. */
export async function findTagWork(
  database: Facts,
  { clusterId, policy, findFamily }: TaggedCluster,
  now: number,
): Promise<TagWork | undefined> {
  const { gone, guests } = await readGuests(database, clusterId, findFamily);
  const judged = guests.map((guest) => judge(guest, policy));
  const right = judged.filter((one) => one.gain === undefined && !isNoted(one));
  const others = judged.filter(({ gain }) => gain !== undefined);
  const wrong = others.length > 0 ? await chooseWrong(database, clusterId, { others, now }) : [];
  return gone.length + right.length + wrong.length > 0 ? { gone, right, wrong } : undefined;
}

function judge(guest: KnownGuest, policy: ReplicaTags | undefined): JudgedGuest {
  const { tags } = guest;
  const { facts, wanted } = judgeTags(guest, policy);
  const next = mergeTags({ ...facts, current: tags });
  return { guest, facts, wanted, gain: isSameTags(next, tags) ? undefined : next.length - tags.length };
}

/** Those of which something can be done or told now. */
async function chooseWrong(
  database: Facts,
  clusterId: string,
  { others, now }: { others: readonly JudgedGuest[]; now: number },
): Promise<WrongGuest[]> {
  const busy = await findBusy(database, clusterId);
  const online = await findOnline(database, clusterId);
  return others
    .map((one) => ({ ...one, isReachable: online.has(one.guest.row.node) }))
    .filter((one) => !busy.has(one.guest.row.vmid) && !isWaiting(one, now))
    .sort((a, b) => (b.gain ?? 0) - (a.gain ?? 0));
}

/** It was told why its tags are not right, and that has not changed. */
function isWaiting({ guest: { note }, isReachable }: WrongGuest, now: number): boolean {
  if (!isReachable) return note?.errorCode === 'NODE_OFFLINE';
  return (note?.retryAt?.getTime() ?? 0) > now;
}

/** Whether what is wanted is written down, and nothing else. */
function isNoted({ guest: { last, note }, wanted }: JudgedGuest): boolean {
  const { byPolicy, channels } = last ?? { byPolicy: null, channels: [] };
  return (
    (byPolicy === null) === (wanted.byPolicy === null) &&
    isSameTags(byPolicy ?? [], wanted.byPolicy ?? []) &&
    isSameTags(channels, wanted.channels) &&
    (note?.errorCode ?? null) === null
  );
}

/** Guests that a step makes or removes, or whose bytes it copies: Proxmox would make us wait for those. */
async function findBusy(
  database: Pick<Database, 'replicationStep'>,
  clusterId: string,
): Promise<ReadonlySet<number | null>> {
  const steps = await database.replicationStep.findMany({
    where: { clusterId, phase: { notIn: [...finalPhases, 'PLANNED'] } },
    select: { vmid: true, phase: true, copyVmid: true, sourceVmid: true },
  });
  return new Set(
    steps.flatMap((step) => [
      step.vmid,
      step.phase === 'CLONING' ? (step.copyVmid ?? step.sourceVmid) : null,
    ]),
  );
}

async function findOnline(database: Pick<Database, 'node'>, clusterId: string): Promise<ReadonlySet<string>> {
  const nodes = await database.node.findMany({ where: { clusterId, state: 'ONLINE' } });
  return new Set(nodes.map(({ name }) => name));
}

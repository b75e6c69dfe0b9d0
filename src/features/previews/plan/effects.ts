/** Lets two models run side by side, and lists what happens in the changed one alone. */
import { isDeepStrictEqual } from 'node:util';
import { getProxmoxName } from '../../../inventory/assigned-name.ts';
import { getBuildKey } from '../../../inventory/revocations.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { waitingPeriodMs } from '../../../inventory/waiting-period.ts';
import { inTurns } from '../../../lib/concurrency.ts';
import { splitNames } from '../../../proxmox/lenient-schemas.ts';
import { listDeadlines } from '../../families/index.ts';
import type { Deletion } from './deletions.ts';
import { advance, type Model } from './forecast.ts';
import { describeChannel, describeDeletion, describeRename, describeTags, describeTime } from './messages.ts';

/** In the order in which they are listed. */
const kinds = ['LOST_CHANNEL', 'DELETION', 'MOVED_CHANNEL', 'RENAME', 'TAGS'] as const;

export interface Effect {
  readonly kind: (typeof kinds)[number];
  readonly clusterId: string;
  /** Undefined for a channel. */
  readonly vmid?: number;
  /** The earliest time of the effect. */
  readonly at: Date;
  readonly message: string;
}

type Models = Record<'before' | 'after', Model>;

/** An effect, with a `key` that identifies it over time. Its message does not say when it happens yet. */
interface Difference extends Omit<Effect, 'at'> {
  readonly key: string;
}

/** Guards against rules that undo each other. A model settles in about ten passes. */
const maxPasses = 40;

export async function listEffects(initial: Models): Promise<Effect[]> {
  const start = initial.before.now;
  const first = new Map<string, Difference & { at: number }>();
  let models = initial;
  for (let now: number | undefined = start; now !== undefined; now = findNextDeadline(models, start)) {
    models = {
      before: await settle({ ...models.before, now }),
      after: await settle({ ...models.after, now }),
    };
    for (const found of [
      ...compareTemplates(initial.before, models),
      ...compareChannels(initial.before, models),
    ])
      if (!first.has(found.key)) first.set(found.key, { ...found, at: now });
  }
  const deletions = compareDeletions(initial.before, models);
  const isDeleted = new Set(deletions.map(({ clusterId, vmid }) => `${clusterId} ${vmid}`));
  const paused = initial.after.clusters.filter(({ snapshot }) => snapshot.isPaused || snapshot.policy.paused);
  return [
    ...deletions,
    ...first.values().filter(({ clusterId, vmid }) => !isDeleted.has(`${clusterId} ${vmid}`)),
  ]
    .map(({ kind, clusterId, vmid, at, message }) => {
      const isPaused = vmid !== undefined && paused.some(({ snapshot }) => snapshot.id === clusterId);
      return {
        kind,
        clusterId,
        vmid,
        at: new Date(at),
        message: describeTime({ at, start, isPaused }) + message,
      };
    })
    .sort((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind) || Number(a.at) - Number(b.at));
}

/** Answers other requests between the passes, because each evaluates the modelled clusters. */
async function settle(initial: Model): Promise<Model> {
  let model = initial;
  for await (const _ of inTurns(Array.from({ length: maxPasses }))) {
    const next = advance(model);
    if (!next) break;
    model = next;
  }
  return model;
}

/** Finds the end of the next waiting period. A family that is the same in both models cannot make them differ. */
function findNextDeadline({ before, after }: Models, start: number): number | undefined {
  const isStopped = before.clusters.some((cluster) => cluster.isStopped);
  const names = new Set(
    after.families.rows.flatMap((row) => {
      const other = before.families.rows.find(({ name }) => name === row.name);
      return isStopped || !isDeepStrictEqual(row, other) ? row.name : [];
    }),
  );
  const isWaiting = after.clusters.some(({ snapshot }) => (snapshot.changesAt ?? Infinity) < Infinity);
  const deadlines = [
    ...(isWaiting ? [start + waitingPeriodMs] : []),
    ...listDeadlines(before.families, names),
    ...listDeadlines(after.families, names),
  ].filter((time) => time > after.now);
  return deadlines.length > 0 ? Math.min(...deadlines) : undefined;
}

function listTemplates({ clusters }: Model): (TemplateRow & { clusterId: string })[] {
  return clusters.flatMap(({ snapshot, rows }) =>
    rows.flatMap((row) => (row.state === 'MISSING' ? [] : { ...row, clusterId: snapshot.id })),
  );
}

function indexTemplates(model: Model): Map<number, TemplateRow> {
  return new Map(listTemplates(model).map((row) => [row.id, row]));
}

/** Lists the names and tags that differ both from today's and from those that would follow without the change. */
function compareTemplates(today: Model, models: Models): Difference[] {
  const [before, after] = [indexTemplates(models.before), indexTemplates(models.after)];
  return listTemplates(today).flatMap((row) => {
    const { id, clusterId, vmid } = row;
    const changed = after.get(id);
    if (!changed) return [];
    const differs = (read: (row: TemplateRow) => string) =>
      [row, before.get(id) ?? row].every((other) => read(other) !== read(changed));
    const found: Difference[] = [];
    if (differs(getProxmoxName))
      found.push({
        key: `name ${id}`,
        kind: 'RENAME',
        clusterId,
        vmid,
        message: describeRename(row, changed),
      });
    if (differs(({ tags }) => splitNames(tags.toLowerCase()).toSorted().join(';')))
      found.push({ key: `tags ${id}`, kind: 'TAGS', clusterId, vmid, message: describeTags(row, changed) });
    return found;
  });
}

/** Lists the version that each channel serves in each cluster, if the cluster has a template of it. */
function indexChannels(model: Model) {
  const members = Map.groupBy(listTemplates(model), ({ versionId }) => versionId);
  const served = model.families.rows.flatMap(({ name: family, dormant, versions, channels }) =>
    (dormant ? [] : channels).flatMap(({ name, versionId }) => {
      const version = versions.find(({ id }) => id === versionId);
      return (version ? (members.get(version.id) ?? []) : []).map(({ clusterId }) => ({
        channel: `${family}@${name}`,
        clusterId,
        version: version?.name,
      }));
    }),
  );
  return new Map(served.map((item) => [`${item.channel} ${item.clusterId}`, item]));
}

function compareChannels(today: Model, models: Models): Difference[] {
  const [current, after] = [indexChannels(today), indexChannels(models.after)];
  return [...indexChannels(models.before)].flatMap(([key, { channel, clusterId, version }]) => {
    const changed = after.get(key)?.version;
    const isUnchanged = changed === version || changed === current.get(key)?.version;
    if (isUnchanged) return [];
    const kind = changed === undefined ? 'LOST_CHANNEL' : 'MOVED_CHANNEL';
    return {
      key: `${kind} ${key}`,
      kind,
      clusterId,
      message: describeChannel({ channel, clusterId }, changed),
    };
  });
}

/** Lists the deletions that the change causes, brings forward or frees from an approval. */
function compareDeletions(
  today: Model,
  { before, after }: Models,
): (Omit<Difference, 'key'> & { at: number })[] {
  const remaining = new Set(
    listTemplates(after).flatMap((row) => (after.deletions.has(row.id) ? [] : getBuildKey(row))),
  );
  return listTemplates(today).flatMap((row) => {
    const deletion = after.deletions.get(row.id);
    if (!deletion || !isSooner(deletion, before.deletions.get(row.id))) return [];
    const message = describeDeletion(row, deletion, !remaining.has(getBuildKey(row)));
    return { kind: 'DELETION', clusterId: row.clusterId, vmid: row.vmid, at: deletion.at, message };
  });
}

function isSooner(deletion: Deletion, other: Deletion | undefined): boolean {
  if (!other || (other.needsApproval && !deletion.needsApproval)) return true;
  return deletion.at < other.at || (deletion.keptUntil ?? deletion.at) < (other.keptUntil ?? other.at);
}

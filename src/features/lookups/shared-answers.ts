/** Lets equal lookups share one answer, because a portal asks the same question for every student of a class. */
import { LRUCache } from 'lru-cache';
import type { TableVersions } from '../../store/revision.ts';
import type { Store } from '../../store/store.ts';
import type { ChannelContext } from './find-by-channel.ts';
import { lookUpTemplate } from './lookup.ts';
import type { Resolution, ResolutionRequest, VmidRequest } from './plan/types.ts';

/** The lookups that began in one second, on one state of the database. */
interface Period {
  readonly second: number;
  readonly versions: TableVersions;
  readonly answers: LRUCache<string, Promise<Resolution>>;
}

/** The latest period of each database client. */
const periods = new WeakMap<object, Period>();

/** The size limit of a period's answers. The length of a key counts, because the caller chooses the name in it. */
const maxBytes = 2_000_000;
/** Estimated memory of an answer in addition to its key. */
const answerBytes = 2000;

/**
 * Like `lookUpTemplate`, but equal requests with the same access scope share one answer, even an unfinished one. That
 * lasts until the database changes or the second of `context.now` ends. An error reaches only those who were already
 * waiting for the answer.
 */
export async function shareLookup(
  context: ChannelContext,
  request: ResolutionRequest | VmidRequest,
): Promise<Resolution> {
  const { store, now } = context;
  // The period is determined before the first read, so that a write during the lookup also ends it.
  const { answers } = getCurrentPeriod(store.unscoped ?? store, now);
  const key = JSON.stringify([store.scope, request]);
  const shared = answers.get(key);
  if (shared) return shared;
  const answer = lookUpTemplate(context, request);
  answers.set(key, answer, { size: key.length + answerBytes });
  try {
    return await answer;
  } catch (error) {
    answers.delete(key);
    throw error;
  }
}

function getCurrentPeriod({ prisma, revision }: Store, now: number): Period {
  const second = Math.floor(now / 1000);
  const versions = revision.current();
  const latest = periods.get(prisma);
  if (latest?.second === second && latest.versions === versions) return latest;
  const period: Period = { second, versions, answers: new LRUCache({ maxSize: maxBytes }) };
  periods.set(prisma, period);
  return period;
}

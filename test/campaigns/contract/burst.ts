import { compareResponses, type ComparableResponse } from './compare.ts';
import type { Machine } from './machine.ts';
import type { Exchange } from './recording.ts';
import { announcedUpid } from './scope.ts';
import type { Translation } from './translation.ts';

/**
 * Reorders the responses to concurrent requests to match the recording. Their order is nondeterministic, so
 * they are compared as multisets. Unmatched responses fill the remaining positions in order.
 */
export function matchResponses(
  recorded: readonly ComparableResponse[],
  replayed: readonly ComparableResponse[],
): ComparableResponse[] {
  const left = [...replayed.keys()];
  const takeEqual = (response: ComparableResponse, position: number) => {
    const isEqual = (index: number) => {
      const other = replayed[index];
      return other !== undefined && compareResponses(response, other, {}).length === 0;
    };
    const found = left.includes(position) && isEqual(position) ? position : left.find(isEqual);
    if (found !== undefined) left.splice(left.indexOf(found), 1);
    return found;
  };
  const equals = recorded.map(takeEqual);
  return equals.flatMap((index) => replayed[index ?? left.shift() ?? replayed.length] ?? []);
}

interface Racer {
  /** Position of the exchange in its series. */
  readonly index: number;
  /** The recorded and the replayed UPID. */
  readonly recorded: string;
  readonly replayed: string;
  /** VMID of the new guest, if the request specifies one. */
  readonly guest?: string;
}

/**
 * Pairs the recorded winners of a race with the replayed winners, and losers with losers, so that later
 * requests refer to a task with the same outcome. `winners` lists exchange positions in order of completion.
 */
export function pairOutcomes(
  group: readonly Exchange[],
  winners: readonly number[],
  { machine, translation }: { machine: Machine; translation: Translation },
): void {
  if (winners.length === 0) return;
  const racers = group.flatMap((exchange) => readRacer(exchange, translation));
  const ends = new Map(machine.tasks().map((task) => [task.upid, task]));
  const won = racers.filter((racer) => ends.get(racer.replayed)?.exitStatus === 'OK');
  won.sort((a, b) => (ends.get(a.replayed)?.endTime ?? 0) - (ends.get(b.replayed)?.endTime ?? 0));
  const recordedWinners = winners.flatMap((index) => racers.find((racer) => racer.index === index) ?? []);
  const expected = [...recordedWinners, ...racers.filter((racer) => !winners.includes(racer.index))];
  const actual = [...won, ...racers.filter((racer) => !won.includes(racer))];
  for (const [position, racer] of expected.entries()) {
    const other = actual[position];
    if (other === undefined) continue;
    translation.put(racer.recorded, other.replayed);
    if (racer.guest !== undefined && other.guest !== undefined)
      translation.putGuest(racer.guest, other.guest);
  }
}

function readRacer(exchange: Exchange, translation: Translation): Racer[] {
  const recorded = announcedUpid(exchange.response.body);
  const replayed = recorded === undefined ? undefined : translation.getReplayed(recorded);
  if (recorded === undefined || replayed === undefined) return [];
  const guest = /\bnewid=(\d+)/.exec(exchange.request.body ?? '')?.[1];
  return [{ index: exchange.index, recorded, replayed, guest }];
}

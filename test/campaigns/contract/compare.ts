import { compareBodies, type BodyOptions } from './compare-body.ts';
import type { Difference } from './difference.ts';
import { toText, type Json } from './json.ts';
import type { RecordedResponse } from './line-formats.ts';
import { maskText } from './masks.ts';

/** A recorded or replayed response, normalized for comparison. */
export interface ComparableResponse {
  readonly status: number;
  readonly reason: string;
  readonly headers: readonly (readonly [string, string])[];
  /** The parsed JSON, or the raw text of a non-JSON response. */
  readonly body: Json;
  /** Whether `body` is parsed JSON. */
  readonly json: boolean;
}

/** Normalizes a recorded response. */
export function readRecorded(response: RecordedResponse): ComparableResponse {
  const { status, reason, headers, body, raw_body: raw } = response;
  return raw === undefined
    ? { status, reason, headers, body, json: true }
    : { status, reason, headers, body: raw, json: false };
}

/** Headers whose value matters to a client. */
const VALUED = ['content-type', 'content-encoding', 'allow', 'location'] as const;
/** Headers whose values vary, so that only their presence is compared. */
const PRESENT = ['set-cookie', 'www-authenticate'] as const;

/** Lists the differences between a recorded and a replayed response. */
export function compareResponses(
  recorded: ComparableResponse,
  replayed: ComparableResponse,
  options: BodyOptions,
): Difference[] {
  return [
    ...compareStatus(recorded, replayed),
    ...compareHeaders(recorded, replayed),
    ...compareContents(recorded, replayed, options),
  ];
}

function compareStatus(recorded: ComparableResponse, replayed: ComparableResponse): Difference[] {
  const differences: Difference[] = [];
  if (recorded.status !== replayed.status) {
    differences.push({
      kind: 'status',
      where: 'status',
      recorded: String(recorded.status),
      replayed: String(replayed.status),
    });
  }
  if (maskText(recorded.reason) !== maskText(replayed.reason)) {
    differences.push({
      kind: 'reason',
      where: 'reason',
      recorded: recorded.reason,
      replayed: replayed.reason,
    });
  }
  return differences;
}

function compareHeaders(recorded: ComparableResponse, replayed: ComparableResponse): Difference[] {
  const names = [...VALUED, ...PRESENT];
  return names.flatMap((name) => {
    const isValued = VALUED.some((valued) => valued === name);
    const [expected, actual] = [recorded, replayed].map((response) => getHeader(response, name));
    const same = isValued
      ? expected?.toLowerCase() === actual?.toLowerCase()
      : (expected === undefined) === (actual === undefined);
    return same
      ? []
      : [{ kind: 'header' as const, where: `header ${name}`, recorded: expected, replayed: actual }];
  });
}

function compareContents(
  recorded: ComparableResponse,
  replayed: ComparableResponse,
  options: BodyOptions,
): Difference[] {
  if (recorded.json && replayed.json) return compareBodies(recorded.body, replayed.body, options);
  const [expected, actual] = [recorded, replayed].map(getContent);
  if (recorded.json === replayed.json && maskText(expected ?? '') === maskText(actual ?? '')) return [];
  return [{ kind: 'body', where: 'body', recorded: expected, replayed: actual }];
}

function getContent(response: ComparableResponse): string {
  if (response.json) return `JSON ${JSON.stringify(response.body)}`;
  return response.body === '' ? '(empty)' : toText(response.body);
}

function getHeader(response: ComparableResponse, name: string): string | undefined {
  return response.headers.find(([key]) => key.toLowerCase() === name)?.[1];
}

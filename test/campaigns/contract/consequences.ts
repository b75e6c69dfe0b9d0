import { RE2JS } from 're2js';
import type { Difference, ExchangeResult } from './difference.ts';
import type { RecordedRequest } from './line-formats.ts';
import type { Exchange } from './recording.ts';
import { announcedUpid, requestedUpid } from './scope.ts';

/**
 * Marks results whose differences are caused by an earlier exchange, so that the report shows root causes. A
 * differing write also affects its task, its guests and lists that contain them. A repeated request with the
 * same differences is attributed to its first occurrence.
 */
export function markConsequences(results: readonly ExchangeResult[]): ExchangeResult[] {
  const subjects = new Subjects(results.map(({ exchange }) => exchange));
  const causes: ExchangeResult[] = [];
  return results.map((result) => {
    if (result.outcome !== 'different') return result;
    const cause = causes.find((item) => isRepeat(item, result) || isCausedBy(item, result, subjects));
    if (cause !== undefined) return { ...result, follows: cause.exchange };
    causes.push(result);
    return result;
  });
}

function isRepeat(cause: ExchangeResult, { exchange, differences }: ExchangeResult): boolean {
  const { method, path } = cause.exchange.request;
  const isSameRequest = method === exchange.request.method && path === exchange.request.path;
  return isSameRequest && JSON.stringify(cause.differences) === JSON.stringify(differences);
}

/** Returns whether `cause` is a write and the result concerns the guests or tasks that it affected. */
function isCausedBy(
  cause: ExchangeResult,
  { exchange, differences }: ExchangeResult,
  subjects: Subjects,
): boolean {
  if (!isChange(cause.exchange)) return false;
  const changed = subjects.of(cause.exchange);
  const requested = subjects.of(exchange);
  if (requested.size > 0) return !requested.isDisjointFrom(changed);
  return differences.length > 0 && differences.every((difference) => namesAny(difference, changed));
}

/** Returns whether the exchange is a write or a query about a task. */
function isChange({ request }: Exchange): boolean {
  return request.method !== 'GET' || requestedUpid(request.path) !== undefined;
}

/**
 * Finds the VMIDs and UPIDs that an exchange concerns. A task concerns the guests of the request that started
 * it.
 */
class Subjects {
  readonly #requests = new Map<string, Exchange>();

  constructor(exchanges: readonly Exchange[]) {
    for (const exchange of exchanges) {
      const upid = announcedUpid(exchange.response.body);
      if (upid !== undefined) this.#requests.set(upid, exchange);
    }
  }

  of({ request, response }: Exchange): Set<string> {
    const upids = [requestedUpid(request.path), announcedUpid(response.body)].filter(
      (upid) => upid !== undefined,
    );
    const requests = [request, ...upids.flatMap((upid) => this.#requests.get(upid)?.request ?? [])];
    return new Set([...upids, ...requests.flatMap(listGuests)]);
  }
}

/**
 * Lists the VMIDs that a request concerns. For a clone this is only the new VMID, because the source is
 * unchanged.
 */
function listGuests({ method, path, body }: RecordedRequest): string[] {
  const named = [...`${path} ${body ?? ''}`.matchAll(/\b(?:newid|vmid)"?[=:]\s*"?(\d+)/g)].map(
    ([, vmid]) => vmid,
  );
  const isCreate = method === 'POST' && named.length > 0;
  const inPath = isCreate ? undefined : /\/(?:qemu|lxc)\/(\d+)/.exec(path)?.[1];
  return [inPath, ...named].filter((vmid) => vmid !== undefined);
}

/** Returns whether a difference mentions any of the identifiers. */
function namesAny({ where, recorded, replayed }: Difference, names: ReadonlySet<string>): boolean {
  const text = `${where} ${recorded ?? ''} ${replayed ?? ''}`;
  return [...names].some((name) => new RegExp(`(?<![\\w.-])${RE2JS.quote(name)}(?![\\w.-])`).test(text));
}

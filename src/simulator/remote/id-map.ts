import { splitList } from '../engine/property-string.ts';
import { parameterError } from '../errors.ts';

/** What storages or bridges of one cluster are called in another one. */
export interface IdMap {
  readonly pairs: ReadonlyMap<string, string>;
  /** For all that have no pair; undefined = none. */
  readonly fallback: string | undefined;
  /** `1`: everything keeps its name. */
  readonly isIdentity: boolean;
}

/** Reads `a:b,c:d`, one name for all, or `1`; refused as the `parameter` that it came in. */
export function parseIdMap(text: string, parameter: 'target-storage' | 'target-bridge'): IdMap {
  const pairs = new Map<string, string>();
  const entries = splitList(text);
  const defaults = entries.filter((entry) => entry !== '1' && !entry.includes(':'));
  for (const entry of entries.filter((one) => one.includes(':'))) {
    const [from = '', to = ''] = entry.split(':');
    if (pairs.has(from)) throw mappingError(parameter, `duplicate mapping for source '${from}'`);
    pairs.set(from, to);
  }
  if (defaults.length > 1) throw mappingError(parameter, 'default target ID can only be provided once');
  const isIdentity = entries.includes('1');
  if (isIdentity && (defaults.length > 0 || pairs.size > 0))
    throw mappingError(parameter, 'identity mapping cannot be combined with other mappings');
  return { pairs, fallback: defaults[0], isIdentity };
}

/** The name over there. */
export function mapId(map: IdMap, id: string): string {
  return map.pairs.get(id) ?? map.fallback ?? id;
}

function mappingError(parameter: string, reason: string): Error {
  const what = parameter === 'target-storage' ? 'storage' : 'bridge';
  return parameterError({ [parameter]: `failed to parse ${what} map: ${reason}\n` });
}

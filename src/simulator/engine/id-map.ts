import { parameterError } from '../errors.ts';
import { splitList } from './property-string.ts';

/** Maps storage or bridge IDs from the source cluster to the target cluster. */
export interface IdMap {
  readonly pairs: ReadonlyMap<string, string>;
  /** The default target ID for source IDs that are not in `pairs`. */
  readonly fallback: string | undefined;
  /** Whether every ID maps to itself. Proxmox writes this mapping as `1`. */
  readonly isIdentity: boolean;
}

/** Parses an ID mapping such as `a:b,c:d`. `parameter` is the name used in validation errors. */
export function parseIdMap(
  text: string,
  parameter: 'targetstorage' | 'target-storage' | 'target-bridge',
): IdMap {
  const pairs = new Map<string, string>();
  const entries = splitList(text);
  const defaults = entries.filter((entry) => entry !== '1' && !entry.includes(':'));
  for (const entry of entries.filter((item) => item.includes(':'))) {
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

export function mapId(map: IdMap, id: string): string {
  return map.pairs.get(id) ?? map.fallback ?? id;
}

function mappingError(parameter: string, reason: string): Error {
  const kind = parameter === 'target-bridge' ? 'bridge' : 'storage';
  return parameterError({ [parameter]: `failed to parse ${kind} map: ${reason}\n` });
}

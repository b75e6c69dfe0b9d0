/** Says where a setting is, for error messages. */
import { isAlias, isMap, isNode, isScalar, isSeq } from 'yaml';
import type { ParsedYaml } from '../lib/yaml.ts';

/** A key or a list index. A `hidden` key is not printed, because it could be a misplaced secret. */
export type PathPart = string | number | { readonly hidden: string };

/** Formats the location of a setting, such as `clusters.yaml: line 7: [0].replication.mode`. */
export type Locate = (...path: PathPart[]) => string;

/** Returns a `Locate` for the settings below `parent`. */
export function locateWithin(where: Locate, ...parent: PathPart[]): Locate {
  return (...path) => where(...parent, ...path);
}

/** Formats a path such as `links[0].token`. */
export function formatPath(...path: PathPart[]): string {
  const parts = path.map((part) => {
    if (typeof part === 'number') return `[${part}]`;
    return typeof part === 'string' ? `.${part}` : '.<a key>';
  });
  return parts.join('').replace(/^\./, '');
}

/** Returns the offset in the text of the key or list item at `path` or, if it is missing, of its nearest parent. */
export function findOffset({ document, targets }: ParsedYaml, path: readonly PathPart[]): number {
  let node: unknown = document.contents;
  let offset = document.contents?.range?.[0] ?? 0;
  for (const part of path) {
    const parent = isAlias(node) ? targets.get(node) : node;
    const child = findChild(parent, typeof part === 'object' ? part.hidden : part);
    if (!child || !isNode(child.key)) break;
    offset = child.key.range?.[0] ?? offset;
    node = child.value;
  }
  return offset;
}

/** A list item counts as its own key. */
function findChild(parent: unknown, name: string | number): { key: unknown; value: unknown } | undefined {
  if (isSeq(parent)) {
    const item = parent.items[Number(name)];
    return { key: item, value: item };
  }
  if (!isMap(parent)) return undefined;
  const spellings = name === 'host' ? [name, 'hosts'] : [name];
  return parent.items.findLast(({ key }) => isScalar(key) && spellings.includes(String(key.value)));
}

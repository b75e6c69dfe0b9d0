import { changeFields } from '../../live/fragments.ts';
import { graphql, type FragmentOf } from '../../live/graphql.ts';

export const recentChangeFields = graphql(
  `
    fragment RecentChange on TemplateChange {
      ...ChangeRow
      changed: template {
        name
        source {
          name
          vmid
        }
      }
    }
  `,
  [changeFields],
);

export type RecentChange = FragmentOf<typeof recentChangeFields>;

/** The newest change of a group, with the nodes of all of them. */
type ChangeGroup = RecentChange & { readonly nodes: (string | null)[] };

/**
 * Groups the changes that one run or one scan made to a template on several nodes. Both `changes` and the result are
 * sorted newest first.
 */
export function groupChanges(changes: readonly RecentChange[]): ChangeGroup[] {
  const groups = new Map<string, ChangeGroup>();
  for (const change of omitDiscoveredCopies(changes).map(attributeToOriginal)) {
    const { clusterId, name, kind, fromNode, runId, at } = change;
    // All changes that a scan finds have the time of that scan.
    const key = JSON.stringify([clusterId, name, kind, fromNode, runId ?? at]);
    const group = groups.get(key) ?? { ...change, nodes: [] };
    group.nodes.push(change.node);
    groups.set(key, group);
  }
  return [...groups.values()];
}

/** A scan can discover a new replica just before its run records the copy. Both changes describe the same event. */
function omitDiscoveredCopies(changes: readonly RecentChange[]): RecentChange[] {
  const identify = ({ clusterId, vmid, name }: RecentChange) => `${clusterId} ${vmid} ${name}`;
  const copies = new Set(changes.filter(({ kind }) => kind === 'REPLICATED').map(identify));
  return changes.filter((change) => change.kind !== 'DISCOVERED' || !copies.has(identify(change)));
}

/** Names a new replica's change after the original, because the original is what was copied. */
function attributeToOriginal(change: RecentChange): RecentChange {
  const { kind, name, changed } = change;
  // If the names differ, a replica of another original may have taken the VMID since.
  return kind === 'REPLICATED' && changed?.name === name ? { ...change, ...changed.source } : change;
}

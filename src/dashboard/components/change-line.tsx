import type { ChangeRow } from '../live/fragments.ts';
import { useClusterNames } from '../live/use-clusters.ts';
import { Age } from './time.tsx';

type ChangeLocation = Pick<ChangeRow, 'node' | 'fromNode'>;

const onNode = ({ node }: ChangeLocation): string => (node === null ? '' : ` on ${node}`);

/** The phrase displayed after the template name for each kind of change, such as "was renamed". */
const sentences = {
  DISCOVERED: (location) => `was discovered${onNode(location)}`,
  UNTRACKED_FOUND: (location) => `was found as an untracked guest${onNode(location)}`,
  MOVED: ({ fromNode, node }) => `moved from ${fromNode ?? 'another node'} to ${node ?? 'another node'}`,
  ORPHANED: (location) => `was orphaned${onNode(location)}`,
  OUTDATED: (location) => `is outdated${onNode(location)}`,
  MODIFIED: (location) => `was modified${onNode(location)}`,
  REVOKED: () => 'was revoked',
  UNREVOKED: () => 'is no longer revoked',
  REBUILT: (location) => `was rebuilt${onNode(location)}`,
  REGISTERED: (location) => `was registered as a class base template${onNode(location)}`,
  REMOVED: (location) => `was removed${onNode(location)}`,
  RENAMED: (location) => `was renamed${onNode(location)}`,
  REPLICATED: ({ node }) => `was replicated to ${node ?? 'another node'}`,
  REAPPEARED: (location) => `reappeared${onNode(location)}`,
  MISSING: (location) => `is missing${onNode(location)}`,
} satisfies Record<ChangeRow['kind'], (location: ChangeLocation) => string>;

export function ChangeList({ changes }: { changes: readonly ChangeRow[] }) {
  const clusterNames = useClusterNames();
  const nameCluster = (id: string | null) =>
    Object.keys(clusterNames).length > 1 ? (clusterNames[id ?? ''] ?? id) : null;
  if (changes.length === 0) return <p>No changes yet.</p>;
  return (
    <ol class="lines timeline">
      {changes.map((change) => (
        <li key={change.id}>
          <Age at={change.at} />
          <span>
            <ChangeLine change={change} cluster={nameCluster(change.clusterId)} />
          </span>
        </li>
      ))}
    </ol>
  );
}

/** Renders a change as a sentence, such as "debian-12 was replicated to alpha3", followed by its details. */
function ChangeLine({ change, cluster }: { change: ChangeRow; cluster: string | null }) {
  const { name, vmid, clusterId, detail, runId, template } = change;
  const path = clusterId !== null && template && `/templates/${encodeURIComponent(clusterId)}/${vmid}`;
  return (
    <>
      {path ? <a href={path}>{name}</a> : name} {sentences[change.kind](change)}{' '}
      <small>
        · {[`VMID\u{a0}${vmid}`, cluster, detail].filter(Boolean).join(' · ')}
        {runId !== null && (
          <>
            {' · '}
            <a href={`/runs/${runId}`}>run {runId}</a>
          </>
        )}
      </small>
    </>
  );
}

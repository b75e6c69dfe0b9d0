import type { ChangeRow } from '../live/fragments.ts';
import { useClusterNames } from '../live/use-clusters.ts';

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

/** Renders a change as a sentence, such as "debian-12 was replicated to alpha3", followed by its details. */
export function ChangeLine({ change }: { change: ChangeRow }) {
  const { name, vmid, clusterId, detail, runId, template } = change;
  const cluster = useClusterNames()[clusterId ?? ''] ?? clusterId;
  const path = clusterId !== null && template && `/templates/${encodeURIComponent(clusterId)}/${vmid}`;
  return (
    <>
      {path ? <a href={path}>{name}</a> : name} {sentences[change.kind](change)}{' '}
      <small>
        · {[`VMID ${vmid}`, cluster, detail].filter(Boolean).join(' · ')}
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

import type { ChangeRow } from '../live/fragments.ts';
import { useClusterNames } from '../live/use-clusters.ts';
import { describeChange } from '../texts/changes.ts';
import { Age } from './time.tsx';

/** Returns a function that names a cluster. The function returns null if there is only one cluster. */
export function useClusterLabel(): (clusterId: string | null) => string | null {
  const names = useClusterNames();
  return (id) => (Object.keys(names).length > 1 ? (names[id ?? ''] ?? id) : null);
}

/** Renders the name of a change's template, as a link if the template still has a page. */
export function ChangedTemplate({
  change: { name, vmid, clusterId, template },
}: {
  change: Omit<ChangeRow, 'kind'>;
}) {
  if (clusterId === null || template === null) return name;
  return <a href={`/templates/${encodeURIComponent(clusterId)}/${vmid}`}>{name}</a>;
}

export function ChangeList({ changes }: { changes: readonly ChangeRow[] }) {
  const labelCluster = useClusterLabel();
  if (changes.length === 0) return <p>No changes yet.</p>;
  return (
    <ol class="lines timeline">
      {changes.map((change) => (
        <li key={change.id}>
          <Age at={change.at} />
          <span>
            <ChangeLine change={change} cluster={labelCluster(change.clusterId)} />
          </span>
        </li>
      ))}
    </ol>
  );
}

/** Renders a change as a sentence, such as "debian-12 copied to alpha3", followed by its details. */
function ChangeLine({ change, cluster }: { change: ChangeRow; cluster: string | null }) {
  const { vmid, node, detail, runId } = change;
  return (
    <>
      <ChangedTemplate change={change} /> {describeChange(change, [node])}{' '}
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

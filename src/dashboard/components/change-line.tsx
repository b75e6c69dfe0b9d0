import type { ChangeRow } from '../live/fragments.ts';
import { useClusterNames } from '../live/use-clusters.ts';
import { changeTexts as texts } from '../texts/changes.ts';

/** Renders a change as a sentence, such as "debian-12 was copied to alpha3", followed by its details. */
export function ChangeLine({ change }: { change: ChangeRow }) {
  const { name, vmid, clusterId, detail, runId, template } = change;
  const cluster = useClusterNames()[clusterId ?? ''] ?? clusterId;
  const path = clusterId !== null && template && `/templates/${encodeURIComponent(clusterId)}/${vmid}`;
  return (
    <>
      {path ? <a href={path}>{name}</a> : name} {texts.sentences[change.kind](change)}{' '}
      <small>
        · {[`VMID ${vmid}`, cluster, detail].filter(Boolean).join(', ')}
        {runId !== null && (
          <>
            , <a href={`/runs/${runId}`}>{texts.run(runId)}</a>
          </>
        )}
      </small>
    </>
  );
}

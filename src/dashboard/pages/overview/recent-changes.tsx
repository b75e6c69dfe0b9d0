import { ChangedTemplate, useClusterLabel } from '../../components/change-line.tsx';
import { Age } from '../../components/time.tsx';
import { describeChange } from '../../texts/changes.ts';
import { groupChanges, type RecentChange } from './change-groups.ts';

const maxLines = 8;

/** Shows one line per event, such as "debian-13 copied to pve2, pve3". The Activity page has the details. */
export function RecentChanges({ changes }: { changes: readonly RecentChange[] }) {
  const labelCluster = useClusterLabel();
  if (changes.length === 0) return <p>No changes yet.</p>;
  const groups = groupChanges(changes).slice(0, maxLines);
  return (
    <ol class="lines recent-changes">
      {groups.map((group) => {
        const text = describeChange(group, group.nodes);
        const cluster = labelCluster(group.clusterId);
        return (
          <li key={group.id}>
            <span title={`${group.name} ${text}`}>
              <ChangedTemplate change={group} /> {text} {cluster && <small>· {cluster}</small>}
            </span>
            <Age at={group.at} />
          </li>
        );
      })}
    </ol>
  );
}

import { ChangedTemplate, useClusterLabel } from '../../components/change-line.tsx';
import { Age } from '../../components/time.tsx';
import { describeChangeGroup, groupChanges, type RecentChange } from './change-groups.ts';

const maxLines = 8;

/** Shows one line per event, such as "debian-13 rebuilt, and copied to pve2, pve3". The Activity page has the details. */
export function RecentChanges({ changes }: { changes: readonly RecentChange[] }) {
  const labelCluster = useClusterLabel();
  const groups = groupChanges(changes).slice(0, maxLines);
  if (groups.length === 0) return <p>No recent changes.</p>;
  return (
    <ol class="lines recent-changes">
      {groups.map((group) => {
        const text = describeChangeGroup(group);
        const cluster = labelCluster(group.clusterId);
        return (
          <li key={group.id}>
            <span>
              <ChangedTemplate change={group} /> {text} {cluster && <small>·&nbsp;{cluster}</small>}
            </span>
            <Age at={group.at} />
          </li>
        );
      })}
    </ol>
  );
}

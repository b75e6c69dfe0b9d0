import { CircleAlert, CircleCheck } from 'lucide-preact';
import { PageHeader } from '../../components/page.tsx';
import { activeRuns } from '../../live/active-runs.ts';
import { sumCoverage, type PlacementCount } from '../../live/coverage.ts';
import type { ClusterRow } from '../../live/fragments.ts';
import { formatBytes, formatNumber, pluralize } from '../../texts/format.ts';
import type { Problem } from './problems.tsx';
import { type History, sum, type StorageData } from './usage.ts';

interface SummaryProps {
  readonly counts: readonly PlacementCount[];
  readonly problems: readonly Problem[];
}

const stateClasses = { ERROR: 'bad', WARNING: 'warn', INFO: 'busy', OK: 'good' };
const severities = ['ERROR', 'WARNING', 'INFO'] as const;

const stateLabels = { OK: 'Healthy', INFO: 'Pending', WARNING: 'Warnings', ERROR: 'Errors' };

const verdicts = {
  yes: 'Every node can clone its templates',
  no: 'Not every node can clone its templates',
  unknown: 'It is unknown whether every node can clone its templates',
  empty: 'No templates found yet',
};

/** While one of these problems exists, even if acknowledged, the counts describe the past. */
const staleDataCodes = new Set(['SCAN_OVERDUE', 'SCANS_BEHIND', 'DATABASE_NOT_WRITABLE']);

/** Renders the page header with the overall state, and says whether every node can clone. */
export function Summary({ counts, problems }: SummaryProps) {
  const { cloneable, required, unknown } = sumCoverage(counts);
  const channels = problems.filter(({ code }) => code.startsWith('CHANNEL_')).length;
  const open = problems.filter(({ acknowledged }) => !acknowledged);
  const state = severities.find((level) => open.some(({ severity }) => severity === level)) ?? 'OK';
  const color = stateClasses[state];
  const isStale = problems.some(({ code }) => staleDataCodes.has(code));
  const recorded =
    cloneable < required || channels > 0 ? 'no' : unknown > 0 ? 'unknown' : required > 0 ? 'yes' : 'empty';
  const answer = isStale && recorded !== 'no' ? 'unknown' : recorded;
  const canClone = answer === 'yes';
  return (
    <>
      <PageHeader title="Overview" badges={<span class={`tag ${color}`}>{stateLabels[state]}</span>} />
      <section class={`card verdict ${canClone ? 'good' : state === 'OK' ? 'busy' : color}`}>
        {canClone ? <CircleCheck /> : <CircleAlert />}
        <div>
          <h2>{verdicts[answer]}</h2>
          {isStale && 'The inventory may be out of date.'}
          {required > 0 && !isStale && (
            <a href="/templates">
              {formatNumber(cloneable)} of {pluralize(required, 'copy is', 'copies are')} ready to clone.
            </a>
          )}{' '}
          {unknown > 0 && `The state of ${pluralize(unknown, 'copy', 'copies')} is unknown. `}
          {channels > 0 && `${pluralize(channels, 'channel')} cannot be cloned.`}
        </div>
      </section>
    </>
  );
}

interface TilesProps {
  readonly clusters: readonly ClusterRow[];
  readonly storage?: StorageData;
  /** The run history of the last 24 hours. */
  readonly history?: History;
}

/** Shows the key figures. A figure that has not loaded is shown as a dash. */
export function Tiles({ clusters, storage, history }: TilesProps) {
  const nodes = clusters.flatMap((cluster) => (cluster.status === 'UNREACHABLE' ? [] : cluster.nodes));
  const unreached = sum(clusters.map((cluster) => cluster.nodes.length)) - nodes.length;
  const online = nodes.filter(({ state }) => state === 'ONLINE').length;
  const failures = history && sum(history.map(({ failed }) => failed));
  const replicaSize = storage && formatBytes(sum(storage.storageUsage.map((usage) => usage.replicaBytes)));
  const tiles = [
    {
      name: nodes.length > 0 && unreached > 0 ? `Nodes online (${unreached} unknown)` : 'Nodes online',
      href: '/clusters',
      value: nodes.length === 0 && unreached > 0 ? 'Unknown' : `${online} / ${nodes.length}`,
      color: online < nodes.length + unreached ? 'warn' : '',
    },
    { name: 'Active runs', href: '/runs', value: activeRuns.state.value.data?.length },
    {
      name: 'Failed runs (24 h)',
      href: '/runs?status=FINISHED',
      value: failures,
      color: failures ? 'bad' : '',
    },
    { name: 'Replica storage', href: '/templates?view=list', value: replicaSize },
  ];
  return (
    <ul class="key-figures" aria-label="Key figures">
      {tiles.map(({ name, href, value, color }) => (
        <li key={name} class={color}>
          <a class="card" href={href}>
            <small>{name}</small> <strong>{value ?? '–'}</strong>
          </a>
        </li>
      ))}
    </ul>
  );
}

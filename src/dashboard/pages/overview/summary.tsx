import { CircleCheck } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { Card, EmptyState, PageHeader } from '../../components/page.tsx';
import { StateIcon } from '../../components/state-icon.tsx';
import { activeRuns } from '../../live/active-runs.ts';
import type { ClusterRow } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { formatBytes } from '../../texts/format.ts';
import { overviewTexts as texts, problemTexts } from '../../texts/overview.ts';
import { describeCoverage, sumPlacements, type PlacementCount } from '../clusters/coverage.ts';
import { type History, sum, type StorageData } from './usage.ts';

export const problemFields = graphql(`
  fragment ProblemRow on Problem {
    kind
    code
    severity
    subject
    clusterId
    vmid
    message
    remedy
  }
`);

type Problem = ResultOf<typeof problemFields>;

interface SummaryProps {
  readonly clusters: readonly ClusterRow[];
  readonly counts: readonly PlacementCount[];
  readonly problems: readonly Problem[];
}

/** Renders the page header with the overall status. */
export function Summary({ clusters, counts, problems }: SummaryProps) {
  const blockers = problems.filter(
    ({ kind, code, subject }) => code === 'NODE_OFFLINE' || (kind === 'BLOCKED' && subject === 'replicas'),
  );
  const coverage = describeCoverage({
    clusters,
    counts,
    blockerCodes: new Set(blockers.map(({ code }) => code)),
  });
  const isHealthy = coverage.isHealthy && problems.length === 0;
  const hasErrors = problems.some(({ severity }) => severity === 'ERROR');
  const hasWarnings = problems.some(({ severity }) => severity === 'WARNING');
  const isCopying = counts.some((item) => item.status === 'IN_PROGRESS' && item.count > 0);
  const status = isHealthy ? 'good' : hasErrors ? 'bad' : hasWarnings ? 'warn' : 'busy';
  return (
    <PageHeader
      title={texts.title}
      badges={
        <span class={`tag ${status}`}>
          {status === 'busy' && isCopying ? texts.replicating : texts.statuses[status]}
        </span>
      }
      description={coverage.isHealthy && !isHealthy ? problemTexts.count(problems.length) : coverage.sentence}
    />
  );
}

interface TilesProps extends Omit<SummaryProps, 'problems'> {
  readonly storage?: StorageData;
  /** The run history of the last 24 hours. */
  readonly history?: History;
}

/** Shows the key figures. A figure that has not loaded is shown as a dash. */
export function Tiles({ clusters, counts, storage, history }: TilesProps) {
  const { covered, required } = sumPlacements(counts);
  const nodes = clusters.flatMap((cluster) =>
    cluster.nodes.map(({ state }) => cluster.status !== 'UNREACHABLE' && state === 'ONLINE'),
  );
  const online = nodes.filter(Boolean).length;
  const failures = history && sum(history.map(({ failed }) => failed));
  const replicaSize = storage && formatBytes(sum(storage.storageUsage.map((usage) => usage.replicaBytes)));
  const coverage = required > 0 ? `${Math.floor((covered * 100) / required)} %` : undefined;
  const tiles = [
    { name: texts.coverage, href: '/templates', value: coverage, color: covered < required ? 'warn' : '' },
    {
      name: texts.nodes,
      href: '/clusters',
      value: `${online} / ${nodes.length}`,
      color: online < nodes.length ? 'warn' : '',
    },
    { name: texts.active, href: '/runs', value: activeRuns.state.value.data?.length },
    { name: texts.failures, href: '/runs?status=FINISHED', value: failures, color: failures ? 'bad' : '' },
    { name: texts.replicaStorage, href: '/templates?view=list', value: replicaSize },
  ];
  return (
    <ul class="key-figures" aria-label={texts.figures}>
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

const pageSize = 5;

/** Lists the problems that need action, each with its remedy. Pending operations are only counted. */
export function ProblemsCard({ clusters, problems }: Omit<SummaryProps, 'counts'>) {
  const [limit, setLimit] = useState(pageSize);
  const urgent = problems.filter(({ severity }) => severity !== 'INFO');
  const pending = problems.length - urgent.length;
  return (
    <Card title={texts.attention} actions={pending > 0 && <small>{problemTexts.pending(pending)}</small>}>
      {urgent.length === 0 && (
        <EmptyState
          title={problemTexts.none}
          icon={CircleCheck}
          action={
            <a class="button" href="/templates">
              {problemTexts.templates}
            </a>
          }
        />
      )}
      <ul class="problems">
        {urgent.slice(0, limit).map((problem) => {
          const { severity, clusterId, message, remedy } = problem;
          const { href, label } = locateProblem(problem);
          return (
            <li key={`${clusterId} ${message}`}>
              <StateIcon state={severity === 'ERROR' ? 'FAILED' : 'BLOCKED'} />
              <div>
                <div>{message}</div>
                <small>{clusters.find((cluster) => cluster.clusterId === clusterId)?.name}</small>{' '}
                {remedy !== null && <code>{remedy}</code>}
              </div>
              <a class="button" href={href}>
                {label}
              </a>
            </li>
          );
        })}
      </ul>
      {urgent.length > limit && (
        <button type="button" onClick={() => setLimit(limit * pageSize)}>
          {problemTexts.more(urgent.length - limit)}
        </button>
      )}
    </Card>
  );
}

/** Returns a link to the page on which a problem can be resolved. */
function locateProblem({ subject, clusterId, vmid, remedy }: Problem): { href: string; label: string } {
  const { links } = problemTexts;
  // The remedy of a run or class problem ends with the database ID.
  if (subject === 'runs' || subject === 'classes')
    return { href: `/${subject}/${remedy?.match(/ (\d+)$/)?.[1] ?? ''}`, label: links[subject] };
  if (subject === 'link') return { href: '/links', label: links.link };
  if (clusterId === null || subject.startsWith('family '))
    return { href: `/families/${encodeURIComponent(subject.split(' ')[1] ?? '')}`, label: links.family };
  const cluster = encodeURIComponent(clusterId);
  if (vmid === null || subject === 'removals' || subject === 'leftovers')
    return { href: `/clusters/${cluster}`, label: links.cluster };
  return { href: `/templates/${cluster}/${vmid}`, label: links.template };
}

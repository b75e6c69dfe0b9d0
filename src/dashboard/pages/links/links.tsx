import { ArrowLeftRight } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { isHeldUp } from '../../../domain/plan-line.ts';
import { ActionButton } from '../../actions/action.tsx';
import { PreviewFeedback } from '../../actions/feedback.tsx';
import { usePreview } from '../../actions/use-preview.ts';
import { DataTable } from '../../components/data-table.tsx';
import { Fact } from '../../components/fact.tsx';
import { Card, EmptyState, PageHeader } from '../../components/page.tsx';
import { formatReason, Lines } from '../../components/plan-lines.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';
import { useOfferedQuery } from '../../live/page-query.ts';
import { refetchAll, useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { formatBytes } from '../../texts/format.ts';
import { formatBandwidth, outdatedLabels } from '../policy/policy-form.ts';
import { isLinkProblem } from '../problems/problem-selection.ts';
import { PageProblems } from '../problems/problems.tsx';

const linksDocument = graphql(`
  query Links {
    links {
      fromClusterId
      toClusterId
      paused
      templates {
        include {
          names
          tags
          pools
          vmids
        }
        exclude {
          names
          tags
          pools
          vmids
        }
      }
      storage {
        source
        target
      }
      bridge {
        source
        target
      }
      bandwidthLimit
      concurrency
      outdated
      schedule
      timezone
      quietHours {
        from
        to
        days
      }
      copies {
        clusterId
        vmid
      }
      transfers {
        id
        name
        percent
        phase
        attempts
        errorMessage
        run {
          databaseId
          waitingFor {
            message
          }
        }
      }
    }
  }
`);

type Link = ResultOf<typeof linksDocument>['links'][number];

const useLinks = () => useQuery(linksDocument, {}, { kinds: ['clusters', 'runs', 'templates'] });

/** Lists all links. */
export function LinksPage() {
  useOfferedQuery(linksDocument);
  const result = useLinks();
  const copies = result.data?.links.flatMap((link) => link.copies) ?? [];
  return (
    <>
      <PageHeader title="Links" description="A link copies templates from one cluster to another." />
      <PageProblems filter={(problem) => isLinkProblem(problem, copies)} />
      <QueryResult result={result}>
        {({ links }) =>
          links.length > 0 ? (
            <LinkTable links={links} />
          ) : (
            <EmptyState
              title="No links configured"
              icon={ArrowLeftRight}
              docs="guides/cross-cluster-replication.md"
              action={
                <a class="button" href="/clusters">
                  View clusters
                </a>
              }
            >
              Define a link in the clusters file.
            </EmptyState>
          )
        }
      </QueryResult>
    </>
  );
}

/** Lists the links to and from a cluster. */
export function Links({ clusterId }: { clusterId: string }) {
  const links = useLinks().data?.links.filter((link) =>
    [link.fromClusterId, link.toClusterId].includes(clusterId),
  );
  if (!links?.length) return null;
  return (
    <Card title="Links to other clusters">
      <LinkTable links={links} />
    </Card>
  );
}

const sheets = { rules: RulesSheet, plan: PlanSheet };

const actionLabels = { rules: 'View rules', plan: 'Preview transfers' };

interface LinkSheetProps {
  readonly link: Link;
  readonly title: string;
  onClose(): void;
}

function LinkTable({ links }: { links: readonly Link[] }) {
  const [opened, setOpened] = useState<{ link: Link; action: keyof typeof sheets }>();
  const clusters = useClusterNames();
  const formatLink = ({ fromClusterId: from, toClusterId: to }: Link) =>
    `${clusters[from] ?? from} → ${clusters[to] ?? to}`;
  const renderButton = (link: Link, action: keyof typeof sheets) => (
    <button type="button" onClick={() => setOpened({ link, action })}>
      {actionLabels[action]}
    </button>
  );
  const OpenedSheet = opened && sheets[opened.action];
  return (
    <>
      <DataTable
        label="Links to other clusters"
        rows={links}
        getKey={(link) => `${link.fromClusterId} ${link.toClusterId}`}
        columns={[
          { name: 'Link', value: formatLink },
          {
            name: 'State',
            value: ({ paused }) => Number(paused),
            render: renderState,
          },
          { name: 'Templates', value: formatSelection },
          { name: 'Copies on target', value: ({ copies }) => copies.length, isNumeric: true, isMinor: true },
          { name: 'Active transfers', render: renderTransfers },
          {
            name: 'Actions',
            isActions: true,
            render: (link) => (
              <div class="actions">
                {renderButton(link, 'rules')}
                {canActAs('OPERATOR') && renderButton(link, 'plan')}
                {canActAs('ADMIN') && (
                  <ActionButton action={() => togglePause(link)}>
                    {link.paused ? 'Resume' : 'Pause'}
                  </ActionButton>
                )}
              </div>
            ),
          },
        ]}
      />
      {OpenedSheet && (
        <OpenedSheet
          link={opened.link}
          title={formatLink(opened.link)}
          onClose={() => setOpened(undefined)}
        />
      )}
    </>
  );
}

const pauseDocument = graphql(mutation('pauseLink', '__typename'));
const resumeDocument = graphql(mutation('resumeLink', '__typename'));

async function togglePause({ fromClusterId, toClusterId, paused }: Link) {
  const input = { fromClusterId, toClusterId };
  const outcome = await (paused ? mutate(resumeDocument, input) : mutate(pauseDocument, input));
  refetchAll();
  return outcome;
}

const dayNames = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];

function RulesSheet({ link, title, onClose }: LinkSheetProps) {
  const quietHours = link.quietHours.map(
    ({ from, to, days }) => `${from}–${to} (${days.map((day) => dayNames[day]).join(', ')})`,
  );
  const rules = {
    Templates: formatSelection(link),
    Storages: formatMappings(link.storage),
    Bridges: formatMappings(link.bridge),
    Bandwidth:
      link.bandwidthLimit === null ? 'Proxmox default' : `${formatBandwidth(link.bandwidthLimit)} MiB/s`,
    'Concurrent transfers': link.concurrency,
    Schedule: link.schedule ?? 'Every run',
    'Quiet hours': quietHours.join('; ') || 'None',
    'Time zone': link.timezone,
    'Outdated copies': outdatedLabels[link.outdated],
  };
  return (
    <Sheet title={title} onClose={onClose}>
      <p>To change these rules, edit the link in the clusters file.</p>
      <dl class="facts">
        {Object.entries(rules).map(([name, value]) => (
          <Fact key={name} name={name}>
            {value}
          </Fact>
        ))}
      </dl>
    </Sheet>
  );
}

function formatMappings(mappings: Link['storage']): string {
  return mappings.map(({ source, target }) => `${source} → ${target}`).join(', ') || 'Same as the source';
}

function formatSelection({ templates: { include, exclude } }: Link): string {
  const included = include ? formatSelector(include) : 'All originals';
  const excluded = formatSelector(exclude);
  return excluded ? `${included} except ${excluded}` : included;
}

function formatSelector({ names, tags, pools, vmids }: Link['templates']['exclude']): string {
  return [...names, ...tags, ...pools, ...vmids].join(', ');
}

/** A step keeps its last error after a retry has got past it. */
function isRetrying({ errorMessage, attempts, phase }: Link['transfers'][number]): boolean {
  return errorMessage !== null && (attempts > 0 || phase === 'PLANNED' || phase === 'ROLLING_BACK');
}

function renderState({ paused, transfers }: Link) {
  if (paused) return <span class="tag warn">Paused</span>;
  if (transfers.some(isRetrying)) return <span class="tag warn">Retrying</span>;
  return <span class="tag">Enabled</span>;
}

function renderTransfers({ paused, transfers }: Link) {
  if (transfers.length === 0) return null;
  const runs = new Set(transfers.map(({ run }) => run.databaseId));
  return (
    <ul class="lines">
      {paused && (
        <li>
          Queued transfers continue.{' '}
          {[...runs].map((number) => (
            <a key={number} class="button" href={`/runs/${number}`}>
              Cancel in run {number}
            </a>
          ))}
        </li>
      )}
      {transfers.map((transfer) => {
        const { id, name, percent, errorMessage, run } = transfer;
        const delay = isRetrying(transfer) ? `Last error: ${errorMessage}` : run.waitingFor?.message;
        return (
          <li key={id}>
            <a href={`/runs/${run.databaseId}`}>{name}</a> {percent} %{' '}
            {delay && (
              <div class="breakable">
                <small>{delay}</small>
              </div>
            )}
          </li>
        );
      })}
    </ul>
  );
}

const planLinksDocument = graphql(
  mutation('planLinks', 'plans { errorCode lines { sourceName state: status bytes reasonCode reason } }'),
);

type LinkClusters = Pick<Link, 'fromClusterId' | 'toClusterId'>;

/** Previews the planned and blocked transfers of a link. Computing the plan contacts both clusters. */
function PlanSheet({ link, title, onClose }: LinkSheetProps) {
  const { fromClusterId, toClusterId } = link;
  const preview = usePreview({ fromClusterId, toClusterId }, { load: fetchPlan, delay: 0 });
  const { plan } = preview;
  const sent = plan?.lines.filter(({ bytes }) => bytes !== null) ?? [];
  const blocked = plan?.lines.filter(({ bytes, reason }) => bytes === null && reason !== null) ?? [];
  return (
    <Sheet title={title} onClose={onClose}>
      <PreviewFeedback preview={preview} />
      {plan && (plan.errorCode === null || plan.errorCode === 'PAUSED') && (
        <>
          {sent.length === 0 && (
            <p>{plan.lines.some(isHeldUp) ? 'No copy can start.' : 'Nothing to copy.'}</p>
          )}
          <Lines
            items={sent.map(
              ({ sourceName, bytes }) => `${sourceName} → ${toClusterId}, ${formatBytes(bytes ?? 0)}`,
            )}
          />
          <Lines
            items={blocked.map(({ sourceName, reason }) => formatReason(sourceName, toClusterId, reason))}
          />
        </>
      )}
    </Sheet>
  );
}

async function fetchPlan(input: LinkClusters) {
  const payload = await mutate(planLinksDocument, input);
  return { ...payload, plan: payload.plans[0] ?? null };
}

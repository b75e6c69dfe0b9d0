import type { ComponentChildren } from 'preact';
import { useLocation } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { getDiscriminator, needsAction } from '../../../domain/problem.ts';
import { ActionButton } from '../../actions/action.tsx';
import { TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { useClusterLabel } from '../../components/change-line.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Details, HostCommands } from '../../components/snippet.tsx';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { withBasePath } from '../../live/urls.ts';
import { formatDateTime, formatNumber, pluralize } from '../../texts/format.ts';
import { appearances } from './headline.tsx';
import { splitProblems } from './problem-selection.ts';
import { Caution, hasButton, remedyFields, RemedyItem } from './remedies.tsx';
import { execute } from './remedy-sheet.tsx';

export const problemFields = graphql(
  `
    fragment ProblemRow on Problem {
      key
      kind
      code
      severity
      subject
      title
      message
      summary
      proxmoxError
      clusterId
      vmid
      warnsAt
      acknowledged
      acknowledgedUntil
      remedies {
        ...RemedyRow
      }
    }
  `,
  [remedyFields],
);

export type Problem = ResultOf<typeof problemFields>;

/** The changes that can start or end a problem. */
export const problemKinds = ['clusters', 'templates', 'changes', 'runs', 'families'] as const;

interface ProblemsCardProps {
  readonly problems: readonly Problem[];
  /** Whether the page's headline names the first problem. */
  readonly isBelowHeadline?: boolean;
}

/** More problems would push the matrix out of sight. */
const firstProblems = 3;

/** Lists the problems that need action now or soon, and folds away the other notes and what is acknowledged. */
export function ProblemsCard({ problems, isBelowHeadline = false }: ProblemsCardProps) {
  const labelCluster = useClusterLabel();
  const [limit, setLimit] = useState(firstProblems);
  const { open, notes, acknowledged } = splitProblems(problems);
  const renderList = (list: readonly Problem[]) => (
    <ul class="problems">
      {list.map((problem) => (
        <ProblemItem
          key={problem.key}
          problem={problem}
          cluster={labelCluster(problem.clusterId)}
          isHeadline={isBelowHeadline && problem === open[0] && needsAction(problem)}
        />
      ))}
    </ul>
  );
  return (
    <>
      {open.length > 0 && (
        <section class="card open-problems" aria-label="Problems">
          {renderList(open.slice(0, limit))}
          {open.length > limit && (
            <button type="button" onClick={() => setLimit(limit * 10)}>
              Show more ({formatNumber(open.length - limit)})
            </button>
          )}
        </section>
      )}
      {notes.length > 0 && <Fold label={pluralize(notes.length, 'note')}>{renderList(notes)}</Fold>}
      {acknowledged.length > 0 && (
        <Fold label={pluralize(acknowledged.length, 'acknowledged problem')}>{renderList(acknowledged)}</Fold>
      )}
    </>
  );
}

/** Renders its content only while it is open, because each pending copy can have a note. */
function Fold({ label, children }: { label: string; children: ComponentChildren }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="folded-problems" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{label}</summary>
      {isOpen && children}
    </details>
  );
}

const problemsDocument = graphql(
  `
    query PageProblems {
      problems {
        ...ProblemRow
        vmids
        blocksTransfer
      }
    }
  `,
  [problemFields],
);

type PageProblem = ResultOf<typeof problemsDocument>['problems'][number];

/** Shows the problems that belong to a page. Teachers may not ask for problems. */
export function PageProblems({ filter }: { filter: (problem: PageProblem) => boolean }) {
  const result = useQuery(problemsDocument, {}, { kinds: problemKinds });
  return (
    <QueryResult result={result}>
      {({ problems }) => <ProblemsCard problems={problems.filter(filter)} />}
    </QueryResult>
  );
}

interface ProblemItemProps {
  readonly problem: Problem;
  readonly cluster: string | null;
  /** Whether the page's headline already shows the problem's icon, title and cluster. */
  readonly isHeadline: boolean;
}

function ProblemItem({ problem, cluster, isHeadline }: ProblemItemProps) {
  const { key, severity, title, summary, remedies, warnsAt, acknowledged, acknowledgedUntil } = problem;
  const { color, Icon } = appearances[acknowledged ? 'INFO' : severity];
  const [isAcknowledging, setAcknowledging] = useState(false);
  const [day, setDay] = useState('');
  const { href, label } = locateProblem(problem);
  const { path } = useLocation();
  const canAct = canActAs('OPERATOR');
  // Repeating a blocked copy helps only once someone has removed the blocker.
  const preferred = isBlockedCopy(problem) ? undefined : remedies[0];
  // Without a time, the date would be read as UTC.
  const acknowledge = () =>
    execute('acknowledgeProblem', { key, until: day ? new Date(`${day}T00:00`) : null });
  return (
    <li>
      <div class="problem">
        {!isHeadline && (
          <h2 class={color}>
            <Icon /> {title} {cluster && <small>· {cluster}</small>}
          </h2>
        )}
        <div>{summary}</div>
        {problem.proxmoxError !== null && (
          <small>
            Proxmox: <samp>{problem.proxmoxError}</samp>
          </small>
        )}
        {warnsAt !== null && !acknowledged && (
          <small>Becomes a warning on {formatDateTime(Date.parse(warnsAt))}</small>
        )}
        {acknowledgedUntil !== null && (
          <small>Acknowledged until {formatDateTime(Date.parse(acknowledgedUntil))}</small>
        )}
        {remedies.length > 0 && (
          <ol class="remedies" aria-label="Remedies">
            {remedies.map((remedy, index) => (
              <li key={JSON.stringify([remedy.label, remedy.steps])}>
                {index > 0 && <small>Or</small>}
                <RemedyItem
                  problem={problem}
                  remedy={remedy}
                  isAlternative={index > 0}
                  isPreferred={remedy === preferred}
                />
              </li>
            ))}
          </ol>
        )}
        <ProblemDetails problem={problem} />
      </div>
      <div class="actions">
        {withBasePath(href) !== path && (
          <a class="button" href={href}>
            {label}
          </a>
        )}
        {canAct && acknowledged && (
          <ActionButton action={() => execute('unacknowledgeProblem', { key })}>Reopen</ActionButton>
        )}
        {canAct && !acknowledged && (severity !== 'INFO' || warnsAt !== null) && (
          <button type="button" onClick={() => setAcknowledging(true)}>
            Acknowledge
          </button>
        )}
      </div>
      {isAcknowledging && (
        <FormSheet
          title={title}
          onClose={() => setAcknowledging(false)}
          start="Acknowledge"
          action={acknowledge}
        >
          <p>The problem stays out of the headline and notifications until it gets worse or is over.</p>
          <TextField name="until" type="date" label="Until (optional)" value={day} change={setDay} />
        </FormSheet>
      )}
    </li>
  );
}

/** Folds away the full message, and the commands that buttons replace. */
function ProblemDetails({ problem: { message, summary, remedies } }: { problem: Problem }) {
  const withButtons = remedies.filter(({ steps }) => steps.some(hasButton));
  if (message === summary && withButtons.length === 0) return null;
  return (
    <Details message={message === summary ? null : message}>
      {withButtons.map((remedy) => (
        <div key={remedy.label}>
          {remedy.label}
          <Caution remedy={remedy} />
          <HostCommands commands={remedy.steps} label={remedy.label} />
        </div>
      ))}
    </Details>
  );
}

function isBlockedCopy({ kind, remedies }: Problem): boolean {
  return kind === 'BLOCKED' && remedies.some(({ steps }) => steps[0]?.mutation === 'replicate');
}

/** Returns a link to the page on which a problem can be resolved. */
function locateProblem(problem: Problem): { href: string; label: string } {
  const { subject, clusterId, vmid, remedies } = problem;
  const runId = remedies.flatMap(({ steps }) => steps).find(({ input }) => input?.['id'])?.input?.['id'];
  if (subject === 'runs') return { href: `/runs/${String(runId)}`, label: 'View run' };
  if (subject === 'classes') return { href: `/classes/${getDiscriminator(problem)}`, label: 'View class' };
  if (subject === 'import') return { href: '/templates', label: 'View templates' };
  if (subject === 'link') return { href: '/links', label: 'View links' };
  if (subject === 'families') return { href: '/families', label: 'View families' };
  if (subject.startsWith('family '))
    return { href: `/families/${encodeURIComponent(subject.split(' ')[1] ?? '')}`, label: 'View family' };
  if (subject === 'tokens') return { href: '/settings?view=tokens', label: 'View tokens' };
  if (subject === 'webhooks') return { href: '/settings?view=webhooks', label: 'View webhooks' };
  if (clusterId === null) return { href: '/settings', label: 'View server' };
  const cluster = encodeURIComponent(clusterId);
  if (isBlockedCopy(problem)) return { href: `/clusters/${cluster}?view=policy`, label: 'View policy' };
  if (vmid === null || subject === 'removals' || subject === 'leftovers')
    return { href: `/clusters/${cluster}`, label: 'View cluster' };
  return { href: `/templates/${cluster}/${vmid}`, label: 'View template' };
}

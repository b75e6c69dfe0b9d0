import { parse } from '@0no-co/graphql.web';
import { useState } from 'preact/hooks';
import { getDiscriminator, needsAction } from '../../../domain/problem.ts';
import { ActionButton } from '../../actions/action.tsx';
import { getButtonClass } from '../../actions/button-class.ts';
import { TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { useClusterLabel } from '../../components/change-line.tsx';
import { Commands } from '../../components/snippet.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';
import { refetchAll } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { omitFlags } from '../../texts/flags.ts';
import { formatDateTime, formatNumber, pluralize } from '../../texts/format.ts';
import { RecoverSheet } from '../templates/recover-sheet.tsx';
import { appearances } from './headline.tsx';

export const problemFields = graphql(`
  fragment ProblemRow on Problem {
    key
    kind
    code
    severity
    subject
    title
    message
    summary
    clusterId
    vmid
    warnsAt
    acknowledged
    acknowledgedUntil
    commands
    action {
      label
      mutation
      input
      confirmation
      isDestructive
    }
    recovery {
      name
      from
      vmid
      node
    }
    alternative {
      condition
      commands
      recovery {
        name
        from
        vmid
        node
      }
      action {
        label
        mutation
        input
        confirmation
        isDestructive
      }
    }
  }
`);

export type Problem = ResultOf<typeof problemFields>;

/** More problems would push the matrix out of sight. */
const firstProblems = 3;

/** Lists the problems that need action, and folds away those that can wait or are acknowledged. Pending work is left out. */
export function ProblemsCard({ problems }: { problems: readonly Problem[] }) {
  const labelCluster = useClusterLabel();
  const [limit, setLimit] = useState(firstProblems);
  const open = problems.filter(needsAction);
  const waiting = problems.filter(({ warnsAt, acknowledged }) => warnsAt !== null && !acknowledged);
  const known = problems.filter(({ acknowledged }) => acknowledged);
  const renderList = (list: readonly Problem[]) => (
    <ul class="problems">
      {list.map((problem) => (
        <ProblemItem
          key={problem.key}
          problem={problem}
          cluster={labelCluster(problem.clusterId)}
          isHeadline={problem === open[0]}
        />
      ))}
    </ul>
  );
  return (
    <>
      {open.length > 0 && (
        <section class="card" aria-label="Problems">
          {renderList(open.slice(0, limit))}
          {open.length > limit && (
            <button type="button" onClick={() => setLimit(limit * 10)}>
              Show more ({formatNumber(open.length - limit)})
            </button>
          )}
        </section>
      )}
      {waiting.length > 0 && (
        <details class="can-wait">
          <summary>Not rebuilding? Decide about the kept replicas</summary>
          {renderList(waiting)}
        </details>
      )}
      {known.length > 0 && (
        <details class="acknowledged">
          <summary>{pluralize(known.length, 'acknowledged problem')}</summary>
          {renderList(known)}
        </details>
      )}
    </>
  );
}

interface ProblemItemProps {
  readonly problem: Problem;
  readonly cluster: string | null;
  /** Whether the page's headline already shows the problem's icon, title and cluster. */
  readonly isHeadline: boolean;
}

function ProblemItem({ problem, cluster, isHeadline }: ProblemItemProps) {
  const { key, severity, title, message, summary, acknowledged, acknowledgedUntil } = problem;
  const { alternative, warnsAt } = problem;
  const { color, Icon } = appearances[acknowledged ? 'INFO' : severity];
  const [isAcknowledging, setAcknowledging] = useState(false);
  const [day, setDay] = useState('');
  const { href, label } = locateProblem(problem);
  const canAct = canActAs('OPERATOR');
  // Repeating a blocked copy helps only once someone has removed the obstacle.
  const isRemedy = canApply(problem) && !isBlockedCopy(problem);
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
        <div>{summary ?? message}</div>
        {warnsAt !== null && !acknowledged && (
          <small>Becomes a warning on {formatDateTime(Date.parse(warnsAt))}</small>
        )}
        {acknowledgedUntil !== null && (
          <small>Acknowledged until {formatDateTime(Date.parse(acknowledgedUntil))}</small>
        )}
        <ProblemDetails problem={problem} />
      </div>
      <div class="actions">
        {!isRemedy && (
          <a class="button" href={href}>
            {label}
          </a>
        )}
        <RemedyButton problem={problem} remedy={problem} isPreferred={isRemedy} />
        {alternative && summary === null && <RemedyButton problem={problem} remedy={alternative} />}
        {canAct && acknowledged && (
          <ActionButton action={() => execute('unacknowledgeProblem', { key })}>Reopen</ActionButton>
        )}
        {canAct && !acknowledged && (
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
          <p>The problem stays out of the headline and notifications unless it gets worse or recurs.</p>
          <TextField name="until" type="date" label="Until (optional)" value={day} change={setDay} />
        </FormSheet>
      )}
    </li>
  );
}

/** Collapses a remedy's commands and, if the problem has a summary, its full message and alternative button. */
function ProblemDetails({ problem }: { problem: Problem }) {
  const { title, message, summary, commands, action, alternative } = problem;
  if (commands.length === 0 && summary === null)
    return (
      alternative && (
        <details>
          <summary>{alternative.condition ?? 'Commands'}</summary>
          <Commands commands={alternative.commands} label={title} />
        </details>
      )
    );
  return (
    <details open={!action && summary === null && (commands.length > 1 || alternative !== null)}>
      <summary>{summary === null ? 'Commands' : 'Details and other options'}</summary>
      {summary !== null && message.split('\n').map((line) => <p key={line}>{line}</p>)}
      <Commands commands={commands} label={title} />
      {alternative && (
        <>
          <p>
            {alternative.condition ??
              (alternative.action ? `Or ${alternative.action.label.toLowerCase()} instead` : 'Or instead')}
            :
          </p>
          <Commands commands={alternative.commands} label={`${title}, alternative`} />
          {summary !== null && <RemedyButton problem={problem} remedy={alternative} />}
        </>
      )}
    </details>
  );
}

type Remedy = Pick<Problem, 'action' | 'recovery'>;

function canApply({ action, recovery }: Remedy): boolean {
  return recovery ? canActAs('ADMIN') : action !== null && canActAs('OPERATOR');
}

interface RemedyButtonProps {
  readonly problem: Problem;
  readonly remedy: Remedy;
  readonly isPreferred?: boolean;
}

/** Renders a remedy's button and its dialog, if the user may apply it. */
function RemedyButton({ problem, remedy, isPreferred = false }: RemedyButtonProps) {
  const [isOpen, setOpen] = useState(false);
  if (!canApply(remedy)) return null;
  const { action, recovery } = remedy;
  const close = () => setOpen(false);
  const sheet = recovery ? (
    <RecoverSheet clusterId={problem.clusterId ?? ''} suggestion={recovery} onClose={close} />
  ) : (
    action && <RemedySheet problem={problem} action={action} onClose={close} />
  );
  return (
    <>
      <button
        type="button"
        class={getButtonClass({ isDestructive: action?.isDestructive ?? false, isPreferred })}
        onClick={() => setOpen(true)}
      >
        {recovery ? 'Recover' : action?.label}
      </button>
      {isOpen && sheet}
    </>
  );
}

interface RemedySheetProps {
  readonly problem: Problem;
  readonly action: NonNullable<Problem['action']>;
  onClose(): void;
}

function RemedySheet({ problem, action, onClose }: RemedySheetProps) {
  // A scan changes nothing, so its dialog needs no details.
  const explanation = (action.mutation === 'scanCluster' && problem.summary) || problem.message;
  const { href, label } = locateProblem(problem);
  return (
    <FormSheet
      title={problem.title}
      start={action.label}
      isDestructive={action.isDestructive}
      success={`Requested: ${action.label}.`}
      action={() => execute(action.mutation, action.input)}
      onClose={onClose}
    >
      <p>{omitFlags(action.confirmation ?? explanation)}</p>
      <a href={href}>{label}</a>
    </FormSheet>
  );
}

/** Runs a mutation by name and reloads the page's data. Every input type is named after its mutation. */
async function execute(name: string, input: object) {
  // A removal skips blocked replicas without failing, so their reasons must be shown here.
  const fields = name === 'removeReplicas' ? 'keep { reason }' : '__typename';
  const document = parse(mutation(name, fields));
  const { userErrors, keep = [] } = await mutate<{ keep?: { reason: string }[] }, unknown>(document, input);
  refetchAll();
  return [...userErrors, ...keep.map(({ reason }) => ({ message: reason, field: null }))];
}

function isBlockedCopy({ kind, action }: Problem): boolean {
  return kind === 'BLOCKED' && action?.mutation === 'replicate';
}

/** Returns a link to the page on which a problem can be resolved. */
function locateProblem(problem: Problem): { href: string; label: string } {
  const { subject, clusterId, vmid, action } = problem;
  if (subject === 'runs') return { href: `/runs/${String(action?.input['id'])}`, label: 'View run' };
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

import { useState } from 'preact/hooks';
import { getDisplayState } from '../../../domain/display-state.ts';
import { isCode } from '../../../domain/problem-codes.ts';
import { nameState, placementLabels } from '../../../domain/state-names.ts';
import { Fact } from '../../components/fact.tsx';
import { ProgressBar, TransferStats } from '../../components/progress.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { StateIcon } from '../../components/state-icon.tsx';
import type { Activity } from '../../live/activity.ts';
import { stepFields, type Placement, type TemplateRow } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { copyMethodLabels } from '../../texts/states.ts';
import { adoptionHints, AdoptionSheet } from './adopt-sheet.tsx';
import { DiscardEditsSheet } from './discard-edits-sheet.tsx';
import { findReplica, findVmid, isCopyable } from './filter.ts';
import { RemoveSheet, ReplicateSheet } from './replica-sheets.tsx';
import { getTemplatePath } from './template-tag.tsx';

/** Lists the state of a template on each node. Clicking a node opens the placement details. */
export function PlacementList({ row }: { row: TemplateRow }) {
  const [opened, setOpened] = useState<string>();
  const placement = row.placements.find(({ node }) => node === opened);
  return (
    <>
      <ul class="lines placements">
        {row.placements.map((item) => (
          <li key={item.node}>
            <StateIcon state={getDisplayState(item)} />{' '}
            <button type="button" class="plain" onClick={() => setOpened(item.node)}>
              {item.node}
            </button>{' '}
            <small>{describePlacement(item)}</small>
          </li>
        ))}
      </ul>
      {placement && <PlacementSheet row={row} placement={placement} onClose={() => setOpened(undefined)} />}
    </>
  );
}

interface MatrixCellProps {
  /** Template name. */
  readonly name: string;
  readonly placement: Placement;
  /** Grid position as `row.column`. */
  readonly at: string;
  /** Whether this cell receives focus when the user tabs into the grid. */
  readonly isActive: boolean;
  open(): void;
}

/** The states that a cell names in words, because they stand in the way. */
const cellLabels: Partial<typeof placementLabels> = {
  BLOCKED: placementLabels.BLOCKED,
  FAILED: placementLabels.FAILED,
};

/** Renders the state of a template on one node. The stylesheet shows `data-vmid` on hover and focus. */
export function MatrixCell({ name, placement, at, isActive, open }: MatrixCellProps) {
  const displayState = getDisplayState(placement);
  const state = describePlacement(placement);
  const step = placement.status === 'IN_PROGRESS' ? placement.step : null;
  return (
    <td>
      <button
        type="button"
        class={`cell state-${displayState}`}
        data-cell={at}
        data-vmid={findVmid(placement) ?? undefined}
        tabIndex={isActive ? 0 : -1}
        aria-label={`${name} on ${placement.node}: ${state}`}
        title={placement.reason === null ? state : `${state}: ${placement.reason}`}
        style={step ? { backgroundSize: `${step.percent}% 100%` } : undefined}
        onClick={open}
      >
        {/* A direct call saves a component instance in each of thousands of cells. */}
        {StateIcon({ state: displayState })}
        {step ? describeSender(placement) : cellLabels[displayState]}
      </button>
    </td>
  );
}

function describeSender({ step, node }: Placement): string {
  const sender = step?.cloneSourceNode ?? node;
  return sender === node ? '' : `from ${sender}`;
}

/** Returns a placement's state and VMID, or progress such as "Migrating from pve1, 62 %" during a copy. */
function describePlacement(placement: Placement): string {
  const { status, step } = placement;
  if (status === 'IN_PROGRESS' && step) {
    const activity = `${nameState(step.phase)} ${describeSender(placement)}`.trim();
    return `${activity}, ${Math.floor(step.percent)} %`;
  }
  const label = placementLabels[getDisplayState(placement)];
  const vmid = findVmid(placement);
  return vmid === null ? label : `${label}, VMID ${vmid}`;
}

interface PlacementSheetProps {
  readonly row: TemplateRow;
  readonly placement: Placement;
  onClose(): void;
}

/** Renders a side panel with the state, copy progress and available actions of a template on one node. */
export function PlacementSheet({ row, placement, onClose }: PlacementSheetProps) {
  // A dialog stays with its guest, even if the cell changes while it is open.
  const [dialog, setDialog] = useState<
    { kind: 'copy' } | { kind: 'adopt' } | { kind: 'remove' | 'discardEdits'; vmid: number }
  >();
  const { node, vmid, reason, step } = placement;
  const state = getDisplayState(placement);
  const replica = row.isClassTemplate ? undefined : findReplica(placement);
  if (dialog?.kind === 'copy') {
    return <ReplicateSheet templates={[row]} node={node} onClose={onClose} />;
  }
  if (dialog?.kind === 'adopt')
    return (
      <AdoptionSheet clusterId={row.clusterId ?? ''} vmid={row.vmid} role="" onClose={onClose}>
        <p>{adoptionHints.UNTRUSTED}</p>
      </AdoptionSheet>
    );
  if (dialog?.kind === 'remove') {
    return (
      <RemoveSheet clusterId={row.clusterId ?? ''} selection={{ vmids: [dialog.vmid] }} onClose={onClose} />
    );
  }
  if (dialog?.kind === 'discardEdits') {
    return <DiscardEditsSheet clusterId={row.clusterId ?? ''} vmid={dialog.vmid} onClose={onClose} />;
  }
  // A request overrides no other exclusion than that of an original whose name another has taken.
  const isDisplaced =
    state === 'EXCLUDED' && row.displacedByVmid !== null && isCode(placement.reasonCode, 'SAME_NAME');
  const canCopy = !row.isReplica && (isCopyable(placement) || isDisplaced);
  const actions = canActAs('OPERATOR') && (
    <>
      {replica !== undefined && canActAs('ADMIN') && (
        <button type="button" class="danger" onClick={() => setDialog({ kind: 'remove', vmid: replica })}>
          Remove this replica
        </button>
      )}
      {state === 'MODIFIED' && vmid !== null && canActAs('ADMIN') && (
        <button type="button" class="danger" onClick={() => setDialog({ kind: 'discardEdits', vmid })}>
          Discard edits
        </button>
      )}
      {!row.isReplica && row.integrity === 'UNTRUSTED' && canActAs('ADMIN') && (
        <button type="button" onClick={() => setDialog({ kind: 'adopt' })}>
          Adopt
        </button>
      )}
      {canCopy && (
        <button type="button" class="primary" onClick={() => setDialog({ kind: 'copy' })}>
          Copy to this node
        </button>
      )}
    </>
  );
  return (
    <Sheet title={`${row.name} on ${node}`} layout="aside" onClose={onClose} actions={actions}>
      <dl class="facts">
        <Fact name="State">
          <StateIcon state={state} /> {placementLabels[state]}
        </Fact>
        {vmid !== null && <Fact name="VMID">{vmid}</Fact>}
        {reason !== null && <Fact name="Reason">{reason}</Fact>}
      </dl>
      {step && <StepDetails id={step.id} />}
      <a href={getTemplatePath(row)}>Template details</a>
    </Sheet>
  );
}

const stepDocument = graphql(
  `
    query Step($id: ID!) {
      node(id: $id) {
        ... on ReplicationStep {
          ...StepRow
        }
      }
    }
  `,
  [stepFields],
);

function StepDetails({ id }: { id: string }) {
  const result = useQuery(stepDocument, { id }, { kinds: ['runs'], patch: patchStep });
  return (
    <QueryResult result={result}>
      {({ node: step }) =>
        step && 'phase' in step ? (
          <dl class="facts">
            <Fact name="Last step">
              <a href={`/runs/${step.run.databaseId}`}>{nameState(step.phase)}</a>
              <ProgressBar percent={step.percent} label={nameState(step.phase)} />
              <TransferStats {...step} />
            </Fact>
            <Fact name="Copy method">{copyMethodLabels[step.method] ?? step.method}</Fact>
            {step.targetStorage !== null && <Fact name="Storage">{step.targetStorage}</Fact>}
          </dl>
        ) : null
      }
    </QueryResult>
  );
}

type StepData = ResultOf<typeof stepDocument>;

function patchStep(data: StepData, { steps }: Activity): StepData {
  const { node } = data;
  if (!node || !('id' in node)) return data;
  return { node: steps.find(({ id }) => id === node.id) ?? node };
}

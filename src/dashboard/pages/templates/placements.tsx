import { useState } from 'preact/hooks';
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
import { copyMethodLabels, phaseLabels, placementLabels } from '../../texts/states.ts';
import { placementTexts, templatesTexts as texts } from '../../texts/templates.ts';
import { findReplica, getDisplayState } from './filter.ts';
import { RemoveSheet, ReplicateSheet } from './replica-sheets.tsx';

/** What is the case on each node; each leads to its story. */
export function PlacementList({ row }: { row: TemplateRow }) {
  const [opened, setOpened] = useState<string>();
  const placement = row.placements.find(({ node }) => node === opened);
  return (
    <>
      <ul class="lines">
        {row.placements.map((one) => (
          <li key={one.node}>
            <StateIcon state={getDisplayState(one)} />{' '}
            <button type="button" class="plain" onClick={() => setOpened(one.node)}>
              {one.node}
            </button>{' '}
            <small>
              {describePlacement(one)}
              {one.vmid !== null && ` · ${one.vmid}`}
            </small>
          </li>
        ))}
      </ul>
      {placement && <PlacementSheet row={row} placement={placement} onClose={() => setOpened(undefined)} />}
    </>
  );
}

interface MatrixCellProps {
  /** What the template is called. */
  readonly name: string;
  readonly placement: Placement;
  /** Its row and column in the grid. */
  readonly at: string;
  /** Whether Tab leads to it. */
  readonly isActive: boolean;
  open(): void;
}

/** What is the case for a template on one node. */
export function MatrixCell({ name, placement, at, isActive, open }: MatrixCellProps) {
  const look = getDisplayState(placement);
  const state = describePlacement(placement);
  return (
    <td>
      <button
        type="button"
        class={`place look-${look}`}
        data-place={at}
        tabIndex={isActive ? 0 : -1}
        aria-label={texts.place(name, placement.node, state)}
        title={placement.reason ?? state}
        style={
          placement.status === 'BEING_MADE' && placement.step
            ? { backgroundSize: `${placement.step.percent}% 4px` }
            : undefined
        }
        onClick={open}
      >
        {/* There are thousands: each is one component, and not two. */}
        {StateIcon({ state: look })}
      </button>
    </td>
  );
}

/** "migrating, 62 percent", or the word for the state. */
export function describePlacement(placement: Placement): string {
  const { status, step } = placement;
  if (status === 'BEING_MADE' && step) return texts.percent(phaseLabels[step.phase], step.percent);
  return placementLabels[getDisplayState(placement)];
}

interface PlacementSheetProps {
  readonly row: TemplateRow;
  readonly placement: Placement;
  onClose(): void;
}

/** The story of one place: what is the case there and why, how far it is, and what can be done. */
export function PlacementSheet({ row, placement, onClose }: PlacementSheetProps) {
  const [acting, setActing] = useState<'copy' | 'remove'>();
  const { node, vmid, reason, step, status } = placement;
  const replica = findReplica(placement);
  if (acting === 'copy') {
    return <ReplicateSheet templates={[row]} node={node} onClose={onClose} />;
  }
  if (acting === 'remove' && replica !== undefined) {
    return <RemoveSheet clusterId={row.clusterId ?? ''} vmids={[replica]} onClose={onClose} />;
  }
  const isOpen = ['MISSING', 'FAILED', 'OUTDATED', 'NOT_WANTED', 'NOT_POSSIBLE'].includes(status);
  const actions = canActAs('OPERATOR') && (
    <>
      {replica !== undefined && canActAs('ADMIN') && (
        <button type="button" class="danger" onClick={() => setActing('remove')}>
          {placementTexts.remove}
        </button>
      )}
      {isOpen && (
        <button type="button" class="primary" onClick={() => setActing('copy')}>
          {placementTexts.copyHere}
        </button>
      )}
    </>
  );
  return (
    <Sheet title={placementTexts.title(row.name, node)} isAside onClose={onClose} actions={actions}>
      <dl class="facts">
        <dt>{placementTexts.state}</dt>
        <dd>
          <StateIcon state={getDisplayState(placement)} /> {placementLabels[getDisplayState(placement)]}
        </dd>
        {vmid !== null && <Fact name={placementTexts.vmid}>{vmid}</Fact>}
        {reason !== null && <Fact name={placementTexts.reason}>{reason}</Fact>}
      </dl>
      {step && <StepDetails id={step.id} />}
      <a href={`/templates/${encodeURIComponent(row.clusterId ?? '')}/${row.vmid}`}>
        {placementTexts.template}
      </a>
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

/** How far the copy to a place is, or how it ended. */
function StepDetails({ id }: { id: string }) {
  const answer = useQuery(stepDocument, { id }, { kinds: ['runs'], patch: patchStep });
  return (
    <QueryResult result={answer}>
      {({ node: step }) =>
        step && 'phase' in step ? (
          <dl class="facts">
            <Fact name={placementTexts.lastStep}>
              <a href={`/runs/${step.run.databaseId}`}>{phaseLabels[step.phase]}</a>
              <ProgressBar percent={step.percent} label={phaseLabels[step.phase]} />
              <TransferStats {...step} />
            </Fact>
            <Fact name={placementTexts.way}>{copyMethodLabels[step.way] ?? step.way}</Fact>
            {step.targetStorage !== null && <Fact name={placementTexts.storage}>{step.targetStorage}</Fact>}
          </dl>
        ) : null
      }
    </QueryResult>
  );
}

type StepData = ResultOf<typeof stepDocument>;

function patchStep(found: StepData, { steps }: Activity): StepData {
  const { node } = found;
  if (!node || !('id' in node)) return found;
  return { node: steps.find(({ id }) => id === node.id) ?? node };
}

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { placementLabels } from '../../../domain/state-names.ts';
import { ActionButton } from '../../actions/action.tsx';
import { PreviewFeedback } from '../../actions/feedback.tsx';
import { FormErrors, InvalidFields } from '../../actions/form-errors.tsx';
import { DraftNotices } from '../../actions/page-form.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { useDraft } from '../../actions/use-draft.ts';
import { isInvalid, usePreview, type Preview } from '../../actions/use-preview.ts';
import { Effects, type Effect } from '../../components/effects.tsx';
import { Lines, PlanLines } from '../../components/plan-lines.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { activeRuns } from '../../live/active-runs.ts';
import { mutate } from '../../live/client.ts';
import { hasFailed, type Outcome } from '../../live/outcome.ts';
import { canActAs } from '../../live/session.ts';
import { pluralize } from '../../texts/format.ts';
import type { ClusterView } from '../clusters/documents.ts';
import { comparePlans } from './plan-difference.ts';
import { PolicyFields } from './policy-fields.tsx';
import {
  resetPolicyDocument,
  setPolicyDocument,
  toFile,
  toForm,
  toInput,
  type Plan,
  type Policy,
  type PolicyInput,
} from './policy-form.ts';

interface PolicyEditorProps {
  readonly cluster: Pick<
    ClusterView,
    'clusterId' | 'nodes' | 'storages' | 'paused' | 'status' | 'templateCount'
  >;
  readonly policy: Policy;
  /** Shown above the preview while there are no unsaved edits. */
  readonly children: ComponentChildren;
  /** Called after the policy is saved or reset, so that the parent can reload the policy. */
  onSaved(): Promise<void>;
}

const debounceMs = 600;

const sourceDescriptions = {
  STORED: 'This policy was set in the dashboard or through the API and overrides the clusters file.',
  CLUSTERS_FILE: 'This policy is defined in the clusters file. Saving here overrides the entire policy.',
  DEFAULT: 'This cluster uses the default policy.',
} satisfies Record<Policy['source'], string>;

const jsonLabel = 'JSON for the clusters file or the command line';

/** Shows the policy form with a live preview of how the edits affect the plan. */
export function PolicyEditor({ cluster, policy, children, onSaved }: PolicyEditorProps) {
  const { clusterId } = cluster;
  const draft = useDraft(`policy ${clusterId}`, toForm(policy));
  const [isResetting, setResetting] = useState(false);
  const mayEdit = canActAs('ADMIN');
  const saved = toInput(toForm(policy));
  const input = toInput(draft.form);
  const isChanged = JSON.stringify(input) !== JSON.stringify(saved);
  const request = { clusterId, saved, edited: isChanged ? input : undefined, state: describeState(cluster) };
  const preview = usePreview(mayEdit ? request : undefined, {
    load: fetchPlans,
    delay: isChanged ? debounceMs : 0,
  });
  const canSave = isChanged && !draft.hasConflict && !preview.isLoading && !isInvalid(preview);

  const finish = async (outcome: Outcome) => {
    if (hasFailed(outcome)) return outcome;
    await onSaved();
    draft.discard();
    return outcome;
  };
  const save = () =>
    mutate(setPolicyDocument, { clusterId, policy: input, expectedDigest: policy.digest }).then(finish);
  const reset = (expectedDigest?: string) =>
    mutate(resetPolicyDocument, { clusterId, expectedDigest }).then(finish);
  return (
    <div class="beside">
      <FormErrors outcome={preview}>
        <div>
          <p>{sourceDescriptions[policy.source]}</p>
          <fieldset class="policy-groups" disabled={!mayEdit}>
            <PolicyFields
              isPausedByPolicy={policy.paused}
              cluster={cluster}
              form={draft.form}
              change={draft.change}
            />
          </fieldset>
          <details>
            <summary>{jsonLabel}</summary>
            <Snippet text={toFile(input)} label={jsonLabel} />
          </details>
        </div>
        {mayEdit && (
          <aside class="card">
            {!isChanged && children}
            <PlanPreview preview={preview} isChanged={isChanged} />
            {isChanged && <DraftNotices draft={draft} />}
            <div class="actions">
              <ActionButton action={save} success="Policy saved." isPrimary isDisabled={!canSave}>
                Save policy
              </ActionButton>
              {isChanged && (
                <button type="button" onClick={draft.discard}>
                  Discard changes
                </button>
              )}
              {policy.source === 'STORED' && (
                <button type="button" onClick={() => setResetting(true)}>
                  Reset policy
                </button>
              )}
            </div>
          </aside>
        )}
      </FormErrors>
      {isResetting && (
        <ResetSheet
          clusterId={clusterId}
          digest={policy.digest}
          reset={reset}
          onClose={() => setResetting(false)}
        />
      )}
    </div>
  );
}

interface ResetSheetProps {
  readonly clusterId: string;
  readonly digest: string;
  reset(expectedDigest?: string): Promise<Outcome>;
  onClose(): void;
}

function ResetSheet({ clusterId, digest, reset, onClose }: ResetSheetProps) {
  const load = async () => {
    const payload = await mutate(resetPolicyDocument, { clusterId, dryRun: true });
    return { ...payload, plan: payload.effects };
  };
  const preview = usePreview({ clusterId, digest }, { load, delay: 0 });
  return (
    <FormSheet
      title="Reset policy"
      start="Reset policy"
      success="Policy reset."
      digest={digest}
      isIncomplete={preview.isLoading}
      action={({ expectedDigest }) => reset(expectedDigest)}
      onClose={onClose}
    >
      <p>
        The saved policy will be deleted. The cluster reverts to the policy in the clusters file, or to the
        default policy.
      </p>
      <PreviewFeedback preview={preview} />
      {preview.plan && <Effects effects={preview.plan} />}
    </FormSheet>
  );
}

/** Returns what a plan depends on besides the policy, so that the preview is reloaded when work starts or ends. */
function describeState({ clusterId, nodes, paused, status, templateCount }: PolicyEditorProps['cluster']) {
  const runs = activeRuns.state.value.data?.filter((run) => run.clusterId === clusterId) ?? [];
  return [paused, status, templateCount, nodes.map(({ state }) => state), runs.map(({ id }) => id)];
}

type PolicyPlan = Plan & {
  excludedNodes: readonly { name: string; replicaCount: number }[];
  effects: readonly Effect[];
};

interface Plans {
  /** The replication plan that results from the saved policy. */
  readonly saved: PolicyPlan | null;
  /** The replication plan that would result from the unsaved policy edits. */
  readonly edited: PolicyPlan | null;
}

/** Plans both policies at the same moment, so that the plans differ only by the edits. */
async function fetchPlans(request: { clusterId: string; saved: PolicyInput; edited?: PolicyInput }) {
  const [saved, edited] = await Promise.all([
    fetchPlan(request.clusterId, request.saved),
    request.edited && fetchPlan(request.clusterId, request.edited),
  ]);
  return { ...(edited ?? saved), plan: { saved: saved.plan, edited: edited?.plan ?? null } };
}

async function fetchPlan(clusterId: string, policy: PolicyInput) {
  const payload = await mutate(setPolicyDocument, { clusterId, policy, dryRun: true });
  const excludedNodes = payload.policy?.excludedNodes ?? [];
  return {
    ...payload,
    plan: payload.plan && { ...payload.plan, excludedNodes, effects: payload.effects ?? [] },
  };
}

/** Shows how the policy edits would change the replication plan, followed by the full plan. */
function PlanPreview({ preview, isChanged }: { preview: Preview<Plans>; isChanged: boolean }) {
  const { saved, edited } = preview.plan ?? {};
  const shown = isChanged ? edited : saved;
  return (
    <section aria-live="polite">
      <h2>Preview</h2>
      <PreviewFeedback preview={preview} />
      <InvalidFields />
      {!isChanged && <p>Edit a field to preview its effect before saving.</p>}
      {isChanged && saved && edited && <Difference saved={saved} edited={edited} />}
      {shown && (
        <details>
          <summary>Full plan</summary>
          <PlanLines plan={shown} />
        </details>
      )}
    </section>
  );
}

const outcomeLabels = { ...placementLabels, COPIED: 'Planned (next run)' };

/** Says how many replicas the excluded nodes hold, if any, followed by the next step. */
export function ExcludedNodes({
  nodes,
  children,
}: {
  nodes: PolicyPlan['excludedNodes'];
  children: ComponentChildren;
}) {
  if (nodes.length === 0) return null;
  return (
    <div class="notice warn">
      {nodes.map(({ name, replicaCount }) => (
        <p key={name}>
          Excluded node {name} holds {pluralize(replicaCount, 'replica')}.
        </p>
      ))}
      {children}
    </div>
  );
}

function Difference({ saved, edited }: { saved: PolicyPlan; edited: PolicyPlan }) {
  const placements = comparePlans(saved, edited);
  return (
    <>
      <Effects effects={edited.effects} />
      <ExcludedNodes nodes={edited.excludedNodes}>
        You can remove excluded replicas here after saving.
      </ExcludedNodes>
      {placements.length === 0 && edited.errorMessage === null && <p>The planned copies stay the same.</p>}
      {placements.length > 0 && <p>{pluralize(placements.length, 'copy', 'copies')} would change:</p>}
      <Lines
        items={placements.map(({ line, before, after }) => {
          const from = before ? outcomeLabels[before] : 'Not in plan';
          return `${line.sourceName} on ${line.targetNode}: ${from} → ${outcomeLabels[after]}`;
        })}
      />
    </>
  );
}

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { placementLabels } from '../../../domain/state-names.ts';
import { ActionButton, UserErrors, type Action, type FieldError } from '../../actions/action.tsx';
import { FieldErrorsContext, findFieldErrors } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { usePreview, type Preview } from '../../actions/use-preview.ts';
import { formatGuest, Lines, PlanLines } from '../../components/plan-lines.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { mutate } from '../../live/client.ts';
import { canActAs } from '../../live/session.ts';
import { pluralize } from '../../texts/format.ts';
import type { ClusterView } from '../clusters/documents.ts';
import { comparePlans } from './plan-difference.ts';
import { PolicyFields } from './policy-fields.tsx';
import {
  policyFieldTexts,
  resetPolicyDocument,
  setPolicyDocument,
  toFile,
  toForm,
  toInput,
  type Plan,
  type Policy,
  type PolicyForm,
  type PolicyInput,
} from './policy-form.ts';

interface PolicyEditorProps {
  readonly cluster: Pick<ClusterView, 'clusterId' | 'nodes' | 'storages'>;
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
  const [edited, setEdited] = useState<{ form: PolicyForm; base: Policy }>();
  const [isResetting, setResetting] = useState(false);
  const mayEdit = canActAs('ADMIN');
  const saved = toInput(toForm(policy));
  const input = edited ? toInput(edited.form) : saved;
  const isChanged = JSON.stringify(input) !== JSON.stringify(saved);
  const load = (requested: PolicyInput) => fetchPlan(clusterId, requested);
  const before = usePreview(mayEdit ? saved : undefined, { load, delay: 0 });
  const after = usePreview(isChanged ? input : undefined, { load, delay: debounceMs });
  const canSave = isChanged && after.errors.length === 0;

  const finish = async ({ userErrors }: { userErrors: readonly FieldError[] }) => {
    if (userErrors.length > 0) return userErrors;
    await onSaved();
    setEdited(undefined);
    return [];
  };
  const save = () => mutate(setPolicyDocument, { clusterId, policy: input }).then(finish);
  const reset = () => mutate(resetPolicyDocument, { clusterId }).then(finish);
  return (
    <div class="beside">
      <div>
        <p>{sourceDescriptions[policy.source]}</p>
        <FieldErrorsContext.Provider value={after.errors}>
          <fieldset class="policy-groups" disabled={!mayEdit}>
            <PolicyFields
              isPausedByPolicy={policy.paused}
              cluster={cluster}
              form={edited?.form ?? toForm(policy)}
              change={(form) => setEdited({ form, base: edited?.base ?? policy })}
            />
          </fieldset>
        </FieldErrorsContext.Provider>
        <details>
          <summary>{jsonLabel}</summary>
          <Snippet text={toFile(input)} label={jsonLabel} />
        </details>
      </div>
      {mayEdit && (
        <aside class="card">
          {!isChanged && children}
          <PlanPreview before={before} after={after} isChanged={isChanged} />
          {edited && edited.base.storedAt !== policy.storedAt && (
            <p class="notice warn">
              The policy changed while you were editing. Saving will overwrite those changes.
            </p>
          )}
          <div class="actions">
            <ActionButton action={save} success="Policy saved." isPrimary isDisabled={!canSave}>
              Save policy
            </ActionButton>
            {isChanged && (
              <button type="button" onClick={() => setEdited(undefined)}>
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
      {isResetting && <ResetSheet action={reset} onClose={() => setResetting(false)} />}
    </div>
  );
}

function ResetSheet({ action, onClose }: { action: Action; onClose: () => void }) {
  return (
    <FormSheet title="Reset policy" start="Reset policy" action={action} onClose={onClose}>
      <p>
        The saved policy will be deleted. The cluster reverts to the policy in the clusters file, or to the
        default policy.
      </p>
    </FormSheet>
  );
}

async function fetchPlan(clusterId: string, policy: PolicyInput) {
  const input = { clusterId, policy, dryRun: true };
  const { plan, policy: result, userErrors } = await mutate(setPolicyDocument, input);
  return { plan: plan && { ...plan, excludedNodes: result?.excludedNodes ?? [] }, errors: userErrors };
}

type PolicyPlan = Plan & { excludedNodes: readonly { name: string; replicaCount: number }[] };

interface PlanPreviewProps {
  /** The replication plan that results from the saved policy. */
  readonly before: Preview<PolicyPlan>;
  /** The replication plan that would result from the unsaved policy edits. */
  readonly after: Preview<PolicyPlan>;
  readonly isChanged: boolean;
}

/** Shows how the policy edits would change the replication plan, followed by the full plan. */
function PlanPreview({ before, after, isChanged }: PlanPreviewProps) {
  const shown = isChanged ? after : before;
  return (
    <section aria-live="polite">
      <h2>Preview</h2>
      {shown.isLoading && <p class="loading">Loading preview…</p>}
      <UserErrors errors={shown.errors.map(prefixFieldLabel)} />
      {!isChanged && <p>Edit a field to preview its effect before saving.</p>}
      {isChanged && before.plan && after.plan && <Difference saved={before.plan} edited={after.plan} />}
      {shown.plan && (
        <details>
          <summary>Full plan</summary>
          <PlanLines plan={shown.plan} />
        </details>
      )}
    </section>
  );
}

/** Prefixes an error with its field label, because the field may be scrolled out of view. */
function prefixFieldLabel(error: FieldError): FieldError {
  const found = Object.entries(policyFieldTexts).find(([name]) => findFieldErrors([error], name).length > 0);
  return found ? { ...error, message: `${found[1][0]}: ${error.message}` } : error;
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
  const { placements, removed, retained } = comparePlans(saved, edited);
  if (placements.length + removed.length + retained.length + edited.excludedNodes.length === 0)
    return <p>These changes do not affect the replication plan.</p>;
  return (
    <>
      <ExcludedNodes nodes={edited.excludedNodes}>
        You can remove excluded replicas here after saving.
      </ExcludedNodes>
      {placements.length > 0 && <p>{pluralize(placements.length, 'copy', 'copies')} would change:</p>}
      <Lines
        items={placements.map(({ line, before, after }) => {
          const from = before ? outcomeLabels[before] : 'Not in plan';
          return `${line.sourceName} on ${line.targetNode}: ${from} → ${outcomeLabels[after]}`;
        })}
      />
      {removed.length > 0 && (
        <p class="notice warn">{pluralize(removed.length, 'more replica')} would be removed:</p>
      )}
      <Lines items={removed.map(formatGuest)} />
      {retained.length > 0 && <p>{pluralize(retained.length, 'replica')} would no longer be removed:</p>}
      <Lines items={retained.map(formatGuest)} />
    </>
  );
}

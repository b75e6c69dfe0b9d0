import { useState } from 'preact/hooks';
import { ActionButton, UserErrors, type FieldError } from '../../actions/action.tsx';
import { FieldErrorsContext, findFieldErrors } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { usePreview, type Preview } from '../../actions/use-preview.ts';
import { Lines, PlanLines } from '../../components/plan-lines.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { send } from '../../live/client.ts';
import { canActAs } from '../../live/session.ts';
import { planTexts } from '../../texts/plan.ts';
import { policyFieldTexts, policyTexts as texts } from '../../texts/policy.ts';
import type { ClusterView } from './documents.ts';
import { comparePlans, type PlanDifference } from './plan-difference.ts';
import { PolicyFields } from './policy-fields.tsx';
import {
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
  /** Brings the policy that holds now. */
  onSaved(): Promise<void>;
}

/** Milliseconds without a key before the plan is asked for. */
const debounceMs = 600;

/** The policy of a cluster as a form, with what each change would lead to beside it. */
export function PolicyEditor({ cluster, policy, onSaved }: PolicyEditorProps) {
  const { clusterId } = cluster;
  const [edited, setEdited] = useState<{ form: PolicyForm; of: Policy }>();
  const [isResetting, setResetting] = useState(false);
  const mayEdit = canActAs('ADMIN');
  const saved = toInput(toForm(policy));
  const input = edited ? toInput(edited.form) : saved;
  const isChanged = JSON.stringify(input) !== JSON.stringify(saved);
  const load = (asked: PolicyInput) => fetchPlan(clusterId, asked);
  const before = usePreview(mayEdit ? saved : undefined, { load, delay: 0 });
  const after = usePreview(isChanged ? input : undefined, { load, delay: debounceMs });

  const finish = async () => {
    await onSaved();
    setEdited(undefined);
  };
  const save = async () => {
    const { userErrors } = (await send(setPolicyDocument, { input: { clusterId, policy: input } }))
      .setReplicationPolicy;
    if (userErrors.length === 0) await finish();
    return userErrors;
  };
  const reset = async () => {
    const answer = await send(resetPolicyDocument, { input: { clusterId } });
    const { userErrors } = answer.resetReplicationPolicy;
    if (userErrors.length === 0) await finish();
    return userErrors;
  };
  return (
    <div class="beside">
      <div>
        <p>{texts.sources[policy.source]}</p>
        <FieldErrorsContext.Provider value={after.errors}>
          <fieldset disabled={!mayEdit}>
            <PolicyFields
              cluster={cluster}
              form={edited?.form ?? toForm(policy)}
              change={(form) => setEdited({ form, of: edited?.of ?? policy })}
            />
          </fieldset>
        </FieldErrorsContext.Provider>
        <details>
          <summary>{texts.json}</summary>
          <Snippet text={toFile(input)} label={texts.json} />
        </details>
      </div>
      {mayEdit && (
        <aside class="card">
          <PlanPreview before={before} after={after} isChanged={isChanged} />
          {edited && edited.of.storedAt !== policy.storedAt && <p class="notice warn">{texts.meanwhile}</p>}
          <div class="actions">
            <ActionButton action={save} isPrimary isDisabled={!isChanged || after.errors.length > 0}>
              {texts.save}
            </ActionButton>
            {isChanged && (
              <button type="button" onClick={() => setEdited(undefined)}>
                {texts.undo}
              </button>
            )}
            {policy.source === 'STORED' && (
              <button type="button" onClick={() => setResetting(true)}>
                {texts.reset}
              </button>
            )}
          </div>
        </aside>
      )}
      {isResetting && (
        <FormSheet title={texts.reset} start={texts.reset} action={reset} onClose={() => setResetting(false)}>
          <p>{texts.resetHint}</p>
        </FormSheet>
      )}
    </div>
  );
}

async function fetchPlan(clusterId: string, policy: PolicyInput) {
  const input = { clusterId, policy, dryRun: true };
  const { plan, userErrors } = (await send(setPolicyDocument, { input })).setReplicationPolicy;
  return { plan, errors: userErrors };
}

interface PlanPreviewProps {
  /** Of the policy that holds. */
  readonly before: Preview<Plan>;
  /** Of what was typed. */
  readonly after: Preview<Plan>;
  readonly isChanged: boolean;
}

/** What would follow from a policy before it is saved: against the one that holds, and as a whole. */
function PlanPreview({ before, after, isChanged }: PlanPreviewProps) {
  const shown = isChanged ? after : before;
  return (
    <section aria-live="polite">
      <h2>{texts.plan}</h2>
      {shown.isLoading && <p class="loading">{texts.asking}</p>}
      <UserErrors errors={shown.errors.map(prefixFieldLabel)} />
      {!isChanged && <p>{texts.unchanged}</p>}
      {isChanged && before.plan && after.plan && (
        <Difference difference={comparePlans(before.plan, after.plan)} />
      )}
      {shown.plan && (
        <details>
          <summary>{texts.whole}</summary>
          <PlanLines plan={shown.plan} />
        </details>
      )}
    </section>
  );
}

/** What is wrong, with the name of its field: the field may be far from here. */
function prefixFieldLabel(complaint: FieldError): FieldError {
  const found = Object.entries(policyFieldTexts).find(
    ([name]) => findFieldErrors([complaint], name).length > 0,
  );
  return found ? { ...complaint, message: `${found[1][0]}: ${complaint.message}` } : complaint;
}

function Difference({ difference }: { difference: PlanDifference }) {
  const { places, removed, spared } = difference;
  if (places.length + removed.length + spared.length === 0) return <p>{texts.same}</p>;
  const tell = ({ name, node, vmid }: (typeof removed)[number]) => planTexts.replica(name, node, vmid);
  return (
    <>
      {places.length > 0 && <p>{texts.places(places.length)}</p>}
      <Lines
        items={places.map(({ line, before, after }) => {
          const words = [before ? texts.words[before] : texts.unknown, texts.words[after]] as const;
          return texts.place(line.sourceName, line.targetNode, words);
        })}
      />
      {removed.length > 0 && <p class="notice warn">{texts.removed(removed.length)}</p>}
      <Lines items={removed.map(tell)} />
      {spared.length > 0 && <p>{texts.spared(spared.length)}</p>}
      <Lines items={spared.map(tell)} />
    </>
  );
}

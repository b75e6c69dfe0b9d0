import { useState } from 'preact/hooks';
import { useAction, UserErrors } from '../../actions/action.tsx';
import { bindForm, CheckField, FieldErrorsContext, SelectField, TextField } from '../../actions/fields.tsx';
import { usePreview } from '../../actions/use-preview.ts';
import { Card } from '../../components/page.tsx';
import { showToast } from '../../components/toasts.tsx';
import { send } from '../../live/client.ts';
import { canActAs, session } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { editorTexts as texts, familyTexts, ruleFieldTexts } from '../../texts/families.ts';
import { saveDocument } from './documents.ts';
import { toRulesForm, toRulesJson, type RulesForm } from './family-form.ts';

/** Returns whether the user may edit families, which requires administrator access to all clusters. */
export function canEditFamilies(): boolean {
  return canActAs('ADMIN') && session.state.value.data?.viewer.clusterIds === null;
}

interface FamilyEditorProps {
  /** The rules to edit, as JSON. Omitted for a new family. */
  readonly rules?: string;
  /** Names that a new family must not use, because saving would replace that family. */
  readonly takenNames?: readonly string[];
  onSaved(name: string): void;
}

/** Renders the form for a family's rules, with a live preview of the matching templates. */
export function FamilyEditor({ rules, takenNames = [], onSaved }: FamilyEditorProps) {
  const [form, setForm] = useState(() => toRulesForm(rules));
  const { isBusy, errors, run, clear } = useAction();
  const name = form.name.trim();
  const request = async (json: string, dryRun: boolean) => {
    if (takenNames.includes(name))
      return { plan: null, errors: [{ field: ['name'], message: texts.taken(name) }] };
    const { members, userErrors } = (await send(saveDocument, { input: { rules: json, dryRun } })).result;
    return { plan: members, errors: userErrors };
  };
  const preview = usePreview(name ? toRulesJson(form) : undefined, {
    load: (json) => request(json, true),
    delay: 600,
  });
  const fieldErrors = errors.length > 0 ? errors : preview.errors;
  const clusterNames = useClusterNames();
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (!(await run(async () => (await request(toRulesJson(form), false)).errors))) return;
    showToast(texts.saved(name));
    onSaved(name);
  };
  return (
    <form class="beside" onInput={clear} onSubmit={(event) => void submit(event)}>
      <FieldErrorsContext.Provider value={fieldErrors}>
        <RuleFields form={form} change={setForm} isNew={rules === undefined} />
      </FieldErrorsContext.Provider>
      <aside class="card">
        <h2>{texts.preview}</h2>
        <div aria-live="polite" aria-busy={preview.isLoading}>
          <p>{preview.plan ? texts.matches(preview.plan.length) : texts.previewHint}</p>
          <ul class="lines">
            {preview.plan?.map(({ clusterId, vmid, version, claimedBy, ...member }) => (
              <li key={`${clusterId}/${vmid}`} class="tags">
                {member.name}{' '}
                <small>{familyTexts.original(vmid, clusterNames[clusterId] ?? clusterId)}</small>
                <span class={version === null || claimedBy !== null ? 'tag warn' : 'tag good'}>
                  {claimedBy === null ? texts.version(version) : texts.claimed(claimedBy)}
                </span>
              </li>
            ))}
          </ul>
        </div>
        <UserErrors errors={fieldErrors} />
        <button class="primary" disabled={isBusy}>
          {rules === undefined ? texts.create : texts.save}
        </button>
      </aside>
    </form>
  );
}

interface RuleFieldsProps {
  readonly form: RulesForm;
  readonly isNew: boolean;
  change(form: RulesForm): void;
}

function RuleFields({ form, isNew, change }: RuleFieldsProps) {
  const bind = bindForm(form, change, ruleFieldTexts);
  const order = form['version.order'];
  return (
    <div class="family-rules">
      <Card title={texts.templates}>
        {isNew && <TextField {...bind('name')} isRequired />}
        <TextField {...bind('originals.names')} />
        <div class="columns">
          <TextField {...bind('originals.tags')} />
          <TextField {...bind('originals.pools')} />
          <TextField {...bind('originals.vmids')} />
          <TextField {...bind('originals.clusters')} />
        </div>
      </Card>
      <Card title={texts.versions}>
        <SelectField {...bind('version.from')} labels={texts.sources} />
        {form['version.from'] !== 'CREATED' && (
          <div class="columns">
            <TextField {...bind('version.pattern')} isRequired />
            <SelectField
              {...bind('version.order')}
              labels={{ ...texts.orders, [order]: texts.orders[order] ?? order }}
            />
          </div>
        )}
        <TextField {...bind('latestAfterMinutes')} inputMode="numeric" />
        <CheckField {...bind('channels')} />
      </Card>
      <Card title={texts.retention}>
        <p>{texts.retentionHint}</p>
        <div class="columns">
          <TextField {...bind('keep.versions')} inputMode="numeric" />
          <TextField {...bind('keep.days')} inputMode="numeric" />
        </div>
        <CheckField {...bind('removeOriginals')} />
        {form.removeOriginals && (
          <>
            <p class="notice bad">{texts.removalWarning}</p>
            <TextField {...bind('graceDays')} inputMode="numeric" />
          </>
        )}
      </Card>
    </div>
  );
}

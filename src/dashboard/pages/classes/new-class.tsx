import { useLocation } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { useAction, UserErrors } from '../../actions/action.tsx';
import {
  bindForm,
  CheckField,
  ChecksField,
  FieldErrorsContext,
  SelectField,
  TextField,
} from '../../actions/fields.tsx';
import { usePreview, type Preview } from '../../actions/use-preview.ts';
import { QueryResult } from '../../components/query-result.tsx';
import { send } from '../../live/client.ts';
import type { TemplateRow } from '../../live/fragments.ts';
import { useLiveQuery } from '../../live/queries.ts';
import { classFieldTexts, newClassTexts as texts } from '../../texts/classes.ts';
import { policyTexts } from '../../texts/policy.ts';
import { originalsQuery } from '../templates/originals.ts';
import { emptyClass, toClassInput, type ClassForm, type ClassInput } from './class-form.ts';
import { ClassPlanLines } from './class-sheet.tsx';
import { createClassDocument, type ClassPlan } from './documents.ts';

/** Delay before the preview refreshes, so that typing does not query the cluster on every keystroke. */
const debounceMs = 800;

/** Renders the form for creating a class, with a live preview of the deployment. */
export function NewClass({ onClose }: { onClose: () => void }) {
  const { state, refetch } = useLiveQuery(originalsQuery);
  return (
    <>
      <div class="heading">
        <h1>{texts.title}</h1>
        <button type="button" onClick={onClose}>
          {texts.back}
        </button>
      </div>
      <QueryResult result={{ ...state.value, refetch }}>
        {({ rows }) =>
          rows.length === 0 ? <p class="empty">{texts.noSources}</p> : <ClassFields sources={rows} />
        }
      </QueryResult>
    </>
  );
}

function ClassFields({ sources }: { sources: readonly TemplateRow[] }) {
  const { route } = useLocation();
  const [form, setForm] = useState<ClassForm>(emptyClass);
  const { isBusy, errors, run } = useAction();
  const bind = bindForm(form, setForm, classFieldTexts);
  const source = sources.find(({ id }) => id === form.source) ?? sources[0];
  const names = sources.map(({ id, name, vmid, clusterId }) => [
    id,
    texts.source(name, vmid, clusterId ?? ''),
  ]);
  const nodes = source?.placements.map(({ node }) => [node, node]) ?? [];

  const input = source && toClassInput(form, { clusterId: source.clusterId ?? '', vmid: source.vmid });
  const preview = usePreview(input, { load: fetchPlan, delay: debounceMs });
  const fieldErrors = errors.length > 0 ? errors : preview.errors;

  const create = async () => {
    if (!input) return [];
    const { createClass } = await send(createClassDocument, { input });
    // Open the deploy dialog on the page of the new class.
    if (createClass.class) route(`/classes/${createClass.class.databaseId}?deploy=yes`);
    return createClass.userErrors;
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void run(create);
  };
  return (
    <form class="beside" onSubmit={submit}>
      <FieldErrorsContext.Provider value={fieldErrors}>
        <div>
          <div class="columns">
            <TextField {...bind('name')} isRequired />
            <SelectField
              {...bind('source')}
              name="sourceVmid"
              value={source?.id ?? ''}
              labels={Object.fromEntries(names)}
            />
            <TextField {...bind('students')} inputMode="numeric" />
            <TextField {...bind('teacher')} />
          </div>
          <CheckField {...bind('teacherMachine')} />
          <CheckField {...bind('start')} />
          <details>
            <summary>{texts.more}</summary>
            <TextField {...bind('description')} />
            <ChecksField {...bind('nodes')} labels={Object.fromEntries(nodes)} />
            <CheckField {...bind('allowFullClones')} />
            <div class="columns">
              <TextField {...bind('namePattern')} />
              <TextField {...bind('storage')} />
              <TextField {...bind('pool')} />
              <TextField {...bind('tags')} />
              <TextField {...bind('snapshot')} />
              <TextField {...bind('vmids.first')} inputMode="numeric" />
              <TextField {...bind('vmids.last')} inputMode="numeric" />
            </div>
          </details>
        </div>
        <aside class="card">
          <ClassPreview {...preview} />
          <UserErrors errors={fieldErrors} />
          <button class="primary" disabled={isBusy}>
            {texts.create}
          </button>
        </aside>
      </FieldErrorsContext.Provider>
    </form>
  );
}

function ClassPreview({ plan, isLoading }: Preview<ClassPlan>) {
  return (
    <section aria-live="polite">
      <h2>{texts.preview}</h2>
      {isLoading && <p class="loading">{policyTexts.loading}</p>}
      {plan && <ClassPlanLines plan={plan} />}
      <p>{texts.next}</p>
    </section>
  );
}

async function fetchPlan(baseInput: ClassInput) {
  const input = { ...baseInput, name: baseInput.name || texts.title, dryRun: true };
  const { plan, userErrors } = (await send(createClassDocument, { input })).createClass;
  return { plan, errors: userErrors };
}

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

/** Milliseconds without a key before the plan is asked for: the cluster is looked at each time. */
const debounceMs = 800;

/** A form for a new class, with what would be made for it beside. */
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
  const complaints = errors.length > 0 ? errors : preview.errors;

  const book = async () => {
    if (!input) return [];
    const { createClass } = await send(createClassDocument, { input });
    // The plan of what was booked, and the button that starts it, are on its page.
    if (createClass.class) route(`/classes/${createClass.class.databaseId}?deploy=yes`);
    return createClass.userErrors;
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void run(book);
  };
  return (
    <form class="beside" onSubmit={submit}>
      <FieldErrorsContext.Provider value={complaints}>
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
          <UserErrors errors={complaints} />
          <button class="primary" disabled={isBusy}>
            {texts.book}
          </button>
        </aside>
      </FieldErrorsContext.Provider>
    </form>
  );
}

/** What would be made for the class, asked of its cluster while somebody types. */
function ClassPreview({ plan, isLoading }: Preview<ClassPlan>) {
  return (
    <section aria-live="polite">
      <h2>{texts.preview}</h2>
      {isLoading && <p class="loading">{policyTexts.asking}</p>}
      {plan && <ClassPlanLines plan={plan} />}
      <p>{texts.next}</p>
    </section>
  );
}

async function fetchPlan(order: ClassInput) {
  const input = { ...order, name: order.name || texts.title, dryRun: true };
  const { plan, userErrors } = (await send(createClassDocument, { input })).createClass;
  return { plan, errors: userErrors };
}

import { useLocation } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import {
  bindForm,
  CheckField,
  ChecksField,
  Complaints,
  SelectField,
  TextField,
} from '../../actions/fields.tsx';
import { useAct } from '../../actions/use-act.ts';
import { usePreview, type Preview } from '../../actions/use-preview.ts';
import { UserErrors } from '../../actions/user-errors.tsx';
import { send } from '../../live/client.ts';
import type { TemplateRow } from '../../live/rows.ts';
import { useQuestion } from '../../live/use-answer.ts';
import { Answered } from '../../parts/answered.tsx';
import { classFieldTexts, newClassTexts as texts } from '../../texts/classes.ts';
import { policyTexts } from '../../texts/policy.ts';
import { originalsQuestion } from '../templates/originals.ts';
import type { ClassPlan } from './class-documents.ts';
import { emptyClass, toClassInput, type ClassForm, type ClassInput } from './class-form.ts';
import { ClassPlanLines } from './class-plan-lines.tsx';
import { createClassDocument } from './new-class-document.ts';

/** Milliseconds without a key before the plan is asked for: the cluster is looked at each time. */
const typingPause = 800;

/** A form for a new class, with what would be made for it beside. */
export function NewClass({ onClose }: { onClose: () => void }) {
  const { answer, askAgain } = useQuestion(originalsQuestion);
  return (
    <>
      <div class="heading">
        <h1>{texts.title}</h1>
        <button type="button" onClick={onClose}>
          {texts.back}
        </button>
      </div>
      <Answered answer={{ ...answer.value, askAgain }}>
        {({ rows }) =>
          rows.length === 0 ? <p class="empty">{texts.noSources}</p> : <ClassFields sources={rows} />
        }
      </Answered>
    </>
  );
}

function ClassFields({ sources }: { sources: readonly TemplateRow[] }) {
  const { route } = useLocation();
  const [form, setForm] = useState<ClassForm>(emptyClass);
  const { isBusy, errors, run } = useAct();
  const bind = bindForm(form, setForm, classFieldTexts);
  const source = sources.find(({ id }) => id === form.source) ?? sources[0];
  const names = sources.map(({ id, name, vmid, clusterId }) => [
    id,
    texts.source(name, vmid, clusterId ?? ''),
  ]);
  const nodes = source?.placements.map(({ node }) => [node, node]) ?? [];

  const input = source && toClassInput(form, { clusterId: source.clusterId ?? '', vmid: source.vmid });
  const preview = usePreview(input, { ask: askPlan, delay: typingPause });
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
      <Complaints.Provider value={complaints}>
        <div>
          <div class="columns">
            <TextField {...bind('name')} isRequired />
            <SelectField
              {...bind('source')}
              name="sourceVmid"
              value={source?.id ?? ''}
              words={Object.fromEntries(names)}
            />
            <TextField {...bind('students')} inputMode="numeric" />
            <TextField {...bind('teacher')} />
          </div>
          <CheckField {...bind('teacherMachine')} />
          <CheckField {...bind('start')} />
          <details>
            <summary>{texts.more}</summary>
            <TextField {...bind('description')} />
            <ChecksField {...bind('nodes')} words={Object.fromEntries(nodes)} />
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
          <Forecast {...preview} />
          <UserErrors errors={complaints} />
          <button class="primary" disabled={isBusy}>
            {texts.book}
          </button>
        </aside>
      </Complaints.Provider>
    </form>
  );
}

/** What would be made for the class, asked of its cluster while somebody types. */
function Forecast({ plan, isAsking }: Preview<ClassPlan>) {
  return (
    <section aria-live="polite">
      <h2>{texts.preview}</h2>
      {isAsking && <p class="loading">{policyTexts.asking}</p>}
      {plan && <ClassPlanLines plan={plan} />}
      <p>{texts.next}</p>
    </section>
  );
}

async function askPlan(order: ClassInput) {
  const input = { ...order, name: order.name || texts.title, dryRun: true };
  const { plan, userErrors } = (await send(createClassDocument, { input })).createClass;
  return { plan, errors: userErrors };
}

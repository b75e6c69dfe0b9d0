import { useLocation } from 'preact-iso/router';
import { useRef } from 'preact/hooks';
import type { Action } from '../../actions/action.tsx';
import { bindForm, CheckField, ChecksField, SelectField, TextField } from '../../actions/fields.tsx';
import { PageForm } from '../../actions/page-form.tsx';
import { useDraft } from '../../actions/use-draft.ts';
import { usePreview, type Preview } from '../../actions/use-preview.ts';
import { PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { mutate } from '../../live/client.ts';
import type { TemplateRow } from '../../live/fragments.ts';
import { fail, hasFailed } from '../../live/outcome.ts';
import { useLiveQuery } from '../../live/queries.ts';
import { isTeacher, session } from '../../live/session.ts';
import { withBasePath } from '../../live/urls.ts';
import { useClusterNames, useClusters } from '../../live/use-clusters.ts';
import { originalsQuery } from '../templates/originals.ts';
import { NoTemplates } from '../templates/template-list.tsx';
import {
  classFieldTexts,
  emptyClass,
  groupSources,
  listSources,
  toClassInput,
  type ClassInput,
} from './class-form.ts';
import { checkClassName } from './class-names.ts';
import { ClassPlanLines } from './class-sheet.tsx';
import { createClassDocument, type ClassPlan } from './documents.ts';
import { RosterField } from './roster-field.tsx';

/** Delay before the preview refreshes, so that typing does not query the cluster on every keystroke. */
const debounceMs = 800;

/** Renders the form for creating a class, with a live preview of the deployment. */
export function NewClass() {
  const { state, refetch } = useLiveQuery(originalsQuery);
  return (
    <>
      <PageHeader title="New class" breadcrumbs={[{ name: 'Classes', href: '/classes' }]} />
      <QueryResult result={{ ...state.value, refetch }}>
        {({ rows }) => {
          const originals = rows.filter(({ isReplica }) => !isReplica);
          return originals.length === 0 ? <NoTemplates /> : <ClassFields originals={originals} />;
        }}
      </QueryResult>
    </>
  );
}

/** Returns the selected source, the options by ID, and the options for the group that the selected one stands for. */
function useSources(originals: readonly TemplateRow[], selected: string) {
  const clusterNames = useClusterNames();
  const clusters = useClusters()?.clusters ?? [];
  const all = listSources(originals, isTeacher.value);
  const groups = isTeacher.value ? groupSources(all, clusters) : all.map((source) => [source]);
  const offered = groups.flatMap((group) => group.find(({ id }) => id === selected) ?? group.slice(0, 1));
  const source = selected === '' ? offered[0] : offered.find(({ id }) => id === selected);
  const namesakes = groups.find((group) => source && group.includes(source)) ?? [];
  return {
    source,
    labels: offered.map(({ id, name, detail, clusterId }) => [
      id,
      `${name} (${detail}, ${clusterNames[clusterId] ?? clusterId})`,
    ]),
    namesakes: namesakes.map(({ id, name, vmid, node }) => [id, `${name} (${vmid}) on ${node}`]),
  };
}

function ClassFields({ originals }: { originals: readonly TemplateRow[] }) {
  const { route } = useLocation();
  const draft = useDraft('new class', emptyClass);
  const { form, change: setForm } = draft;
  const bind = bindForm(form, setForm, classFieldTexts);
  const { source, labels, namesakes } = useSources(originals, form.source);
  const cluster = useClusters()?.clusters.find(({ clusterId }) => clusterId === source?.clusterId);
  const nodes = cluster?.nodes.map(({ name }) => [name, name]) ?? [];

  const placeHint = isTeacher.value ? { hint: 'Leave empty unless your administrator has named one.' } : {};

  const input = source && toClassInput(form, source);
  const preview = usePreview(form.students.trim() ? input : undefined, {
    load: fetchPlan,
    delay: debounceMs,
  });

  /** The name in a request that got no response. Repeating it returns the class that it may have created. */
  const pendingName = useRef<string | undefined>(undefined);
  const create: Action = async ({ idempotencyKey }) => {
    if (!input) return fail('Choose a template.', 'source');
    if (input.name !== pendingName.current) {
      const ownerId = session.state.value.data?.viewer.callerId ?? null;
      const check = await checkClassName({ name: input.name, ownerId });
      if (hasFailed(check)) return check;
    }
    pendingName.current = input.name;
    const payload = await mutate(createClassDocument, { ...input, idempotencyKey });
    pendingName.current = undefined;
    // With a teacher VM, the page of the new class offers two ways to deploy. Otherwise, open the dialog.
    const search = form.teacherMachine ? '' : '?deploy=yes';
    if (payload.class) route(withBasePath(`/classes/${payload.class.databaseId}${search}`));
    return payload;
  };
  const fields = (
    <div class="card">
      <TextField {...bind('name')} isRequired />
      <div class="columns">
        <SelectField
          {...bind('source')}
          value={source?.id ?? ''}
          change={(id) => setForm({ ...form, source: id, nodes: [] })}
          labels={Object.fromEntries(labels)}
        />
        <TextField {...bind('teacher')} />
      </div>
      <TextField {...bind('teacherAccess')} />
      <RosterField value={form} change={(roster) => setForm({ ...form, ...roster })} />
      <CheckField {...bind('teacherMachine')} />
      <CheckField {...bind('start')} />
      <CheckField {...bind('dhcp')} />
      <details>
        <summary>Advanced options</summary>
        <NamesakeField {...bind('source')} value={source?.id ?? ''} options={namesakes} />
        <TextField {...bind('description')} />
        <ChecksField {...bind('nodes')} labels={Object.fromEntries(nodes)} />
        <CheckField {...bind('allowFullClones')} />
        <div class="columns">
          <TextField {...bind('namePattern')} />
          <TextField {...bind('storage')} {...placeHint} />
          <TextField {...bind('pool')} {...placeHint} />
          <TextField {...bind('tags')} />
          <TextField {...bind('snapshot')} />
          {!isTeacher.value && <TextField {...bind('vmids.first')} inputMode="numeric" />}
          {!isTeacher.value && <TextField {...bind('vmids.last')} inputMode="numeric" />}
        </div>
      </details>
    </div>
  );
  return (
    <PageForm
      fields={fields}
      draft={draft}
      preview={preview}
      start="Create class"
      isIncomplete={!source}
      action={create}
    >
      <ClassPreview preview={preview} />
    </PageForm>
  );
}

function NamesakeField({
  value,
  options,
  change,
}: {
  value: string;
  options: string[][];
  change: (id: string) => void;
}) {
  if (options.length < 2) return null;
  return (
    <SelectField
      name="namesake"
      label="Copy to use"
      hint="Several nodes have their own template with this name."
      value={value}
      change={change}
      labels={Object.fromEntries(options)}
    />
  );
}

function ClassPreview({ preview }: { preview: Preview<ClassPlan> }) {
  return (
    <>
      {preview.plan && <ClassPlanLines plan={preview.plan} />}
      {!preview.plan && !hasFailed(preview) && (
        <p>Enter the list of students to see which VMs will be created.</p>
      )}
      <p>No VMs are created in Proxmox until you deploy the class.</p>
    </>
  );
}

function fetchPlan(baseInput: ClassInput) {
  const input = { ...baseInput, name: baseInput.name || 'New class', dryRun: true };
  return mutate(createClassDocument, input);
}

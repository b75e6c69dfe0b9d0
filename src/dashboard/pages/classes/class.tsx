import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { listBaseLines } from '../../../domain/base-lines.ts';
import { isCode } from '../../../domain/problem-codes.ts';
import { parseInteger } from '../../actions/input-parsers.ts';
import { Fact } from '../../components/fact.tsx';
import { useSearchParams } from '../../components/hooks.ts';
import { Menu } from '../../components/menu.tsx';
import { Card, PageHeader } from '../../components/page.tsx';
import { formatReason, Lines } from '../../components/plan-lines.tsx';
import { RunProgress } from '../../components/progress.tsx';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { StateTag } from '../../components/state-tag.tsx';
import { usePageQuery } from '../../live/page-query.ts';
import { canActAs, isTeacher } from '../../live/session.ts';
import { pluralize } from '../../texts/format.ts';
import { runKindLabels } from '../../texts/states.ts';
import { isClassProblem } from '../problems/problem-selection.ts';
import { PageProblems } from '../problems/problems.tsx';
import { RunTable } from '../runs/runs.tsx';
import type { ClassAction } from './class-actions.ts';
import { ClassSheet } from './class-sheet.tsx';
import { classDocument, type ClassView } from './documents.ts';
import { EditClassSheet, EditStudentSheet } from './edit-sheets.tsx';
import {
  hasOnlyBaseCopies,
  isPartlyDeleted,
  isUndeployed,
  labelClassState,
  wasCreated,
  type ClassStatus,
} from './labels.ts';
import { RegisterBaseSheet } from './register-sheet.tsx';
import './classes.css';
import { Students, type ClassDialog } from './students.tsx';

/** Shows a class with its guests, runs and actions. */
export function ClassPage() {
  const number = Math.max(0, parseInteger(useRoute().params['id'] ?? ''));
  const result = usePageQuery(
    classDocument,
    { id: String(number) },
    { kinds: ['classes', 'templates', 'clusters'] },
  );
  return (
    <QueryResult result={result}>
      {({ class: classView }) =>
        classView ? (
          <ClassDetails classView={classView} refetch={result.refetch} />
        ) : (
          <NotFound text="Class not found" />
        )
      }
    </QueryResult>
  );
}

function ClassDetails({ classView, refetch }: { classView: ClassView; refetch: () => Promise<void> }) {
  const { databaseId, name, description, state, runs, baseTemplates } = classView;
  const [query, change] = useSearchParams();
  const [opened, open] = useState<ClassDialog>();
  const isPermitted = canActAs('TEACHER') && classView.canManage;
  const canManage = isPermitted && classView.deletedAt === null;
  const deleteAgain = isPermitted && isPartlyDeleted(classView) && (
    <button type="button" class="danger" onClick={() => open({ kind: 'delete' })}>
      Delete class again
    </button>
  );
  const dialog = opened ?? (query['deploy'] && canManage ? { kind: 'deploy' as const } : undefined);
  const nextStep = describeNextStep(classView);
  const close = () => {
    open(undefined);
    change({ deploy: undefined });
    void refetch();
  };
  return (
    <>
      <PageHeader
        title={name}
        breadcrumbs={[{ name: 'Classes', href: '/classes' }]}
        badges={
          hasOnlyBaseCopies(classView) ? <span class="tag">No base</span> : <ClassTag status={classView} />
        }
        description={description}
        actions={canManage ? <ClassActions classView={classView} open={open} /> : deleteAgain}
      />
      {canActAs('TEACHER') && !classView.canManage && (
        <p class="notice">Only the owner of this class or an administrator can change it.</p>
      )}
      {canManage && nextStep && <p class="notice">{nextStep}</p>}
      {isPartlyDeleted(classView) && (
        <p class="notice warn">
          This class was deleted, but some of its guests are left. Deleting it again removes what can go, and
          says why the rest stays.
        </p>
      )}
      {!isPortalClass(classView) && <ImageWarning classView={classView} />}
      <Failures failures={classView.failures} />
      {!isTeacher.value && (
        <PageProblems filter={(problem) => isClassProblem(problem, databaseId, baseTemplates)} />
      )}
      {runs
        .filter(({ outcome }) => outcome === null)
        .map((run) => (
          <Card key={run.id} title={<a href={`/runs/${run.databaseId}`}>{runKindLabels[run.kind]}</a>}>
            <RunProgress run={run} />
          </Card>
        ))}
      {state !== 'DELETED' && !isPortalClass(classView) && (
        <Students classView={classView} canManage={canManage} open={open} refetch={refetch} />
      )}
      <div class="grid">
        <Facts classView={classView} />
        <Bases classView={classView} />
        <OtherGuests classView={classView} />
      </div>
      {runs.length > 0 && (
        <Card title="Runs">
          <RunTable runs={runs} />
        </Card>
      )}
      {dialog && renderDialog(dialog, classView, { close, refetch })}
    </>
  );
}

function renderDialog(
  dialog: ClassDialog,
  classView: ClassView,
  { close, refetch }: { close: () => void; refetch: () => Promise<void> },
) {
  if (dialog.kind === 'edit') return <EditClassSheet classView={classView} onClose={close} />;
  if (dialog.kind === 'register') return <RegisterBaseSheet classView={classView} onClose={close} />;
  if (dialog.kind === 'editStudent') {
    const student = {
      ...dialog.student,
      ...classView.students.find(({ id }) => id === dialog.student.id),
      number: dialog.student.number,
    };
    return <EditStudentSheet classId={classView.databaseId} student={student} onClose={close} />;
  }
  return <ClassSheet classView={classView} action={dialog} refetch={refetch} onClose={close} />;
}

/** Returns whether the class has a teacher VM to prepare, and nothing has reached the students yet. */
function isPreparing({ hasTeacherMachine, revision, students }: ClassView): boolean {
  return hasTeacherMachine && revision === 0 && !students.some(wasCreated);
}

/** Returns whether the class has only registered bases and no roster, so that there is nobody to deploy VMs for. */
function isPortalClass({ state, students }: ClassView): boolean {
  return state === 'BASES_ONLY' && students.length === 0;
}

function describeNextStep(classView: ClassView): string | undefined {
  const { state } = classView;
  if (hasOnlyBaseCopies(classView))
    return 'This class has no base template left, only copies of an earlier one.';
  if (isPortalClass(classView))
    return 'This class has registered base templates. VMs that a portal clones from them are not listed here.';
  if (state === 'BASES_ONLY')
    return classView.hasTeacherMachine
      ? 'Deploy all VMs to give the students a registered base template. The teacher VM is made from the original, so publishing it would replace that base.'
      : 'The students get a registered base template when you deploy the class.';
  if (state === 'DRAFT')
    return classView.hasTeacherMachine
      ? 'Deploy the teacher VM to prepare it for the students, or deploy all VMs to give them the template as it is.'
      : 'The VMs of this class are created when you deploy it.';
  return state === 'TEACHER_ONLY' && isPreparing(classView)
    ? 'Waiting to be published. Prepare the teacher VM, then publish it to create the student VMs.'
    : undefined;
}

function ClassActions({ classView, open }: { classView: ClassView; open: (dialog: ClassDialog) => void }) {
  const edit = { label: 'Edit class', select: () => open({ kind: 'edit' }) };
  const remove = { label: 'Delete class', isDestructive: true, select: () => open({ kind: 'delete' }) };
  const register = canActAs('ADMIN') && {
    label: 'Register base template',
    select: () => open({ kind: 'register' }),
  };
  if (isPortalClass(classView)) return <Menu label="More actions" items={[edit, register, remove]} />;
  const isIncomplete = isUndeployed(classView) || classView.state === 'DEGRADED';
  const canPublish = classView.teacherMachine?.state === 'PRESENT';
  const isEarly = isPreparing(classView);
  const deploy = () => open({ kind: 'deploy' });
  const renderButton = (kind: ClassAction['kind'], label: string, isPrimary = false) => (
    <button type="button" class={isPrimary ? 'primary' : undefined} onClick={() => open({ kind })}>
      {label}
    </button>
  );
  return (
    <>
      <Menu
        label="More actions"
        items={[
          edit,
          !isIncomplete && { label: isEarly ? 'Deploy all VMs' : 'Recreate missing VMs', select: deploy },
          register,
          remove,
        ]}
      />
      {renderButton('add', 'Add students')}
      {isIncomplete && renderButton('deploy', isEarly ? 'Deploy all VMs' : 'Deploy', !isEarly)}
      {isIncomplete && isEarly && !canPublish && renderButton('deployTeacher', 'Deploy teacher VM', true)}
      {canPublish && renderButton('publish', 'Publish to students', isEarly || !isIncomplete)}
    </>
  );
}

function ImageWarning({ classView: { imageWarning, imageChoices } }: { classView: ClassView }) {
  if (!imageWarning) return null;
  const choices = new Intl.ListFormat('en', { type: 'disjunction' }).format(
    imageChoices.map(({ name }) => name),
  );
  return (
    <p class="notice warn">
      {imageWarning} {choices && `When you add or reset students, choose ${choices}. `}An administrator can
      register another base template.
    </p>
  );
}

function Failures({ failures }: Pick<ClassView, 'failures'>) {
  const [first] = failures;
  if (!first) return null;
  // A step that failed because of its prerequisite only repeats that cause.
  const isConsequence = (code: string) =>
    isCode(code, 'SOURCE_STEP_FAILED') || isCode(code, 'PREDECESSOR_FAILED');
  const causes = failures.filter(({ code }) => !isConsequence(code) || failures.length === 1);
  const failedGuests = new Set(failures.flatMap(({ guests }) => guests)).size;
  return (
    <div class="notice bad class-failure" role="alert">
      <strong>The last run failed{failedGuests > 0 && ` for ${pluralize(failedGuests, 'guest')}`}</strong>
      {causes.map(({ guests, message, remedy }) => (
        <p key={message}>
          {guests.length === 1 && `${guests[0]}: `}
          {message}
          <br />
          {remedy}
        </p>
      ))}
      <a class="button" href={`/runs/${first.runId}`}>
        View run {first.runId}
      </a>
    </div>
  );
}

function Facts({ classView }: { classView: ClassView }) {
  const { teacher, owner, cluster, sourceName, sourceVmid, vmidFirst, vmidLast, pool, tags, nodes } =
    classView;
  const { teacherAccess, revision, dhcp, image } = classView;
  const clusterId = encodeURIComponent(cluster?.clusterId ?? '');
  return (
    <Card title="Details">
      <dl class="facts">
        {teacher && <Fact name="Teacher">{teacher}</Fact>}
        {teacherAccess && <Fact name="Teacher access">{teacherAccess}</Fact>}
        {owner && <Fact name="Owner">{owner}</Fact>}
        {cluster && (
          <Fact name="Cluster">
            <a href={`/clusters/${clusterId}`}>{cluster.name}</a>
          </Fact>
        )}
        {sourceVmid !== null && (
          <Fact name="Template">
            {cluster ? (
              <a href={`/templates/${clusterId}/${sourceVmid}`}>{sourceName ?? sourceVmid}</a>
            ) : (
              (sourceName ?? sourceVmid)
            )}
          </Fact>
        )}
        {image && <Fact name="Students have">{image}</Fact>}
        {revision > 0 && <Fact name="Latest revision">{revision}</Fact>}
        {dhcp && <Fact name="IP addresses">DHCP</Fact>}
        {vmidFirst !== null && <Fact name="VMIDs">{`${vmidFirst}–${vmidLast}`}</Fact>}
        {pool && <Fact name="Pool">{pool}</Fact>}
        {tags.length > 0 && <Fact name="Tags">{tags.join(', ')}</Fact>}
        {nodes.length > 0 && <Fact name="Nodes">{nodes.join(', ')}</Fact>}
      </dl>
    </Card>
  );
}

/** Shows the base templates, and the state on each node of those that replication keeps current. */
function Bases({ classView }: { classView: ClassView }) {
  const lines = listBaseLines(classView.baseTemplates, classView);
  if (lines.length === 0) return null;
  return (
    <Card title="Base templates">
      <ul class="lines">
        {lines.map(({ name, vmid, node, state, reason }, index) => (
          <li key={index}>
            {[name, vmid && `(${vmid})`, node && `on ${node}`].filter(Boolean).join(' ')}{' '}
            {state && <StateTag state={state.code} name={state.label} />} {reason && <small>{reason}</small>}
          </li>
        ))}
      </ul>
    </Card>
  );
}

/** Shows any guests that are partially created or awaiting removal. */
function OtherGuests({ classView }: { classView: ClassView }) {
  const { incompleteGuests, pendingRemovals } = classView;
  const lists = {
    'Partially created guests (the next run will delete them)': incompleteGuests.map(
      ({ name, node, message }) => formatReason(name, node, message),
    ),
    'Pending removal': pendingRemovals.map(({ name, node, reason }) => formatReason(name, node, reason)),
  };
  return Object.entries(lists)
    .filter(([, items]) => items.length > 0)
    .map(([title, items]) => (
      <Card key={title} title={title}>
        <Lines items={items} />
      </Card>
    ));
}

export function ClassTag({ status }: { status: ClassStatus }) {
  const [label, tagClass] = labelClassState(status);
  return <span class={`tag ${tagClass}`}>{label}</span>;
}

import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { Checkbox } from '../../actions/fields.tsx';
import { parseInteger } from '../../actions/input-parsers.ts';
import { Fact } from '../../components/fact.tsx';
import { usePageTitle, useSearchParams } from '../../components/hooks.ts';
import { Lines } from '../../components/plan-lines.tsx';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { StateIcon } from '../../components/state-icon.tsx';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { classStateLabels, classTexts as texts, vmStateLabels } from '../../texts/classes.ts';
import { planTexts } from '../../texts/plan.ts';
import { RunTable } from '../runs/runs.tsx';
import { ClassSheet, type ClassAction } from './class-sheet.tsx';
import { classDocument, type ClassView } from './documents.ts';

/** Shows a class with its guests, runs and actions. */
export function ClassPage() {
  const number = parseInteger(useRoute().params['id'] ?? '');
  const result = useQuery(classDocument, { number }, { kinds: ['classes'] });
  const [query, change] = useSearchParams();
  const [selectedAction, setAction] = useState<ClassAction>();
  const classView = result.data?.class;
  usePageTitle(classView?.name ?? String(number));
  const action =
    selectedAction ?? (query['deploy'] && canActAs('OPERATOR') ? { kind: 'deploy' as const } : undefined);
  const close = () => {
    setAction(undefined);
    change({ deploy: undefined });
    void result.refetch();
  };
  return (
    <QueryResult result={result}>
      {() =>
        classView ? (
          <>
            <div class="heading">
              <div class="tags">
                <h1>{classView.name}</h1>
                <ClassTag state={classView.state} />
              </div>
            </div>
            {classView.state !== 'DELETED' && <ClassActions classView={classView} start={setAction} />}
            <Facts classView={classView} />
            <Students
              students={classView.students}
              start={canActAs('OPERATOR') && classView.state !== 'DELETED' ? setAction : undefined}
            />
            <OtherGuests classView={classView} />
            <h2>{texts.runs}</h2>
            {classView.runs.length === 0 ? <p>{texts.noRuns}</p> : <RunTable runs={classView.runs} />}
            {action && <ClassSheet classView={classView} action={action} onClose={close} />}
          </>
        ) : (
          <NotFound text={texts.missing} />
        )
      }
    </QueryResult>
  );
}

interface ClassActionsProps {
  readonly classView: ClassView;
  start(action: ClassAction): void;
}

function ClassActions({ classView, start }: ClassActionsProps) {
  const [count, setCount] = useState(1);
  const isMissing = classView.state === 'DRAFT' || classView.state === 'DEGRADED';
  return (
    <div class="actions above">
      {canActAs('OPERATOR') && (
        <>
          <button
            type="button"
            class={isMissing ? 'primary' : undefined}
            onClick={() => start({ kind: 'deploy' })}
          >
            {texts.deploy}
          </button>
          {classView.state !== 'DRAFT' && (
            <span class="joined">
              <input
                type="number"
                min={1}
                max={1000}
                aria-label={texts.count}
                value={count}
                onInput={({ currentTarget }) => setCount(currentTarget.valueAsNumber || 1)}
              />
              <button type="button" onClick={() => start({ kind: 'add', count })}>
                {texts.add}
              </button>
            </span>
          )}
        </>
      )}
      {canActAs('ADMIN') && (
        <button type="button" class="danger" onClick={() => start({ kind: 'delete' })}>
          {texts.delete}
        </button>
      )}
    </div>
  );
}

function Facts({ classView }: { classView: ClassView }) {
  const { description, teacher, cluster, sourceVmid, vmidFirst, vmidLast, pool, tags, nodes } = classView;
  const names = texts.facts;
  const clusterId = encodeURIComponent(cluster?.clusterId ?? '');
  return (
    <>
      {description && <p>{description}</p>}
      <dl class="facts">
        {teacher && <Fact name={names.teacher}>{teacher}</Fact>}
        {cluster && (
          <Fact name={names.cluster}>
            <a href={`/clusters/${clusterId}`}>{cluster.name}</a>
          </Fact>
        )}
        {sourceVmid !== null && (
          <Fact name={names.source}>
            <a href={`/templates/${clusterId}/${sourceVmid}`}>{sourceVmid}</a>
          </Fact>
        )}
        {vmidFirst !== null && <Fact name={names.vmids}>{`${vmidFirst}–${vmidLast}`}</Fact>}
        {pool && <Fact name={names.pool}>{pool}</Fact>}
        {tags.length > 0 && <Fact name={names.tags}>{tags.join(', ')}</Fact>}
        {nodes.length > 0 && <Fact name={names.nodes}>{nodes.join(', ')}</Fact>}
      </dl>
    </>
  );
}

/** Shows the teacher VM, base templates, and any guests that are partially created or awaiting removal. */
function OtherGuests({ classView }: { classView: ClassView }) {
  const { teacherMachine, baseTemplates, incompleteGuests, pendingRemovals } = classView;
  return (
    <div class="cards">
      <section class="card">
        <h2>{texts.teacherMachine}</h2>
        <p>
          {teacherMachine
            ? texts.guest(teacherMachine.name, teacherMachine.vmid, teacherMachine.node)
            : texts.noTeacherMachine}
        </p>
      </section>
      <section class="card">
        <h2>{texts.bases}</h2>
        {baseTemplates.length === 0 && <p>{texts.noBases}</p>}
        <Lines items={baseTemplates.map(({ name, vmid, node }) => texts.guest(name, vmid, node))} />
      </section>
      {incompleteGuests.length > 0 && (
        <section class="card">
          <h2>{texts.incompleteGuests}</h2>
          <Lines
            items={incompleteGuests.map(({ name, node, message }) =>
              planTexts.placement(name, node, message),
            )}
          />
        </section>
      )}
      {pendingRemovals.length > 0 && (
        <section class="card">
          <h2>{texts.pendingRemovals}</h2>
          <Lines
            items={pendingRemovals.map(({ name, node, reason }) => planTexts.placement(name, node, reason))}
          />
        </section>
      )}
    </div>
  );
}

interface StudentsProps {
  readonly students: ClassView['students'];
  /** Starts an action on the class. Without this callback, the user cannot select VMs. */
  start?(action: ClassAction): void;
}

/** Lists the student VMs and lets the user select VMs to reset. */
function Students({ students, start }: StudentsProps) {
  const [selected, setSelected] = useState<ReadonlySet<number>>(new Set());
  const [refreshBase, setRefresh] = useState(false);
  const all = new Set(students.flatMap(({ number }) => number ?? []));
  const numbers = [...selected].filter((number) => all.has(number));
  const toggle = (number: number) => setSelected(selected.symmetricDifference(new Set([number])));
  return (
    <section>
      <h2>{texts.students}</h2>
      {students.length === 0 && <p class="empty">{texts.noStudents}</p>}
      <ul class="students">
        {students.map((vm) => (
          <Student
            key={vm.id}
            vm={vm}
            isSelected={vm.number !== null && selected.has(vm.number)}
            toggle={start && toggle}
          />
        ))}
      </ul>
      {start && students.length > 0 && (
        <div class="actions above">
          <Checkbox
            label={texts.all}
            value={numbers.length === all.size}
            change={(isChecked) => setSelected(isChecked ? all : new Set())}
          />
          {numbers.length > 0 && (
            <>
              <Checkbox label={texts.refresh} value={refreshBase} change={setRefresh} />
              <button
                type="button"
                class="danger"
                onClick={() => start({ kind: 'reset', numbers, refreshBase })}
              >
                {texts.reset(numbers.length)}
              </button>
            </>
          )}
        </div>
      )}
    </section>
  );
}

interface StudentProps {
  readonly vm: ClassView['students'][number];
  readonly isSelected: boolean;
  toggle?(number: number): void;
}

function Student({ vm, isSelected, toggle }: StudentProps) {
  const { number, name, vmid, node, state, assignedTo } = vm;
  const [label, displayState] = vmStateLabels[state];
  return (
    <li>
      <label>
        {toggle && number !== null && (
          <input type="checkbox" checked={isSelected} onChange={() => toggle(number)} />
        )}
        <strong>{assignedTo ?? texts.student(number)}</strong>
        <span>
          <StateIcon state={displayState} /> {label}
        </span>
        <small>{texts.guest(name, vmid, node)}</small>
      </label>
    </li>
  );
}

export function ClassTag({ state }: Pick<ClassView, 'state'>) {
  const [label, tagClass] = classStateLabels[state];
  return <span class={`tag ${tagClass}`}>{label}</span>;
}

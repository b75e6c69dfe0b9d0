import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { parseInteger } from '../../actions/input-parsers.ts';
import { Fact } from '../../components/fact.tsx';
import { usePageTitle, useSearchParams } from '../../components/hooks.ts';
import { Lines } from '../../components/plan-lines.tsx';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { StateIcon } from '../../components/state-icon.tsx';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { classStateLabels, classTexts as texts, machineStateLabels } from '../../texts/classes.ts';
import { planTexts } from '../../texts/plan.ts';
import { RunTable } from '../runs/runs.tsx';
import { ClassSheet, type ClassAction } from './class-sheet.tsx';
import { classDocument, type ClassView } from './documents.ts';

/** A class: its machines, and all that can be done with them. */
export function ClassPage() {
  const number = parseInteger(useRoute().params['id'] ?? '');
  const answer = useQuery(classDocument, { number }, { kinds: ['classes'] });
  const [query, change] = useSearchParams();
  const [chosen, setWork] = useState<ClassAction>();
  const classView = answer.data?.class;
  usePageTitle(classView?.name ?? String(number));
  const work = chosen ?? (query['deploy'] && canActAs('OPERATOR') ? { kind: 'deploy' as const } : undefined);
  const close = () => {
    setWork(undefined);
    change({ deploy: undefined });
    void answer.refetch();
  };
  return (
    <QueryResult result={answer}>
      {() =>
        classView ? (
          <>
            <div class="heading">
              <div class="tags">
                <h1>{classView.name}</h1>
                <ClassTag state={classView.state} />
              </div>
            </div>
            {classView.state !== 'DELETED' && <ClassActions classView={classView} start={setWork} />}
            <Facts classView={classView} />
            <Students
              students={classView.students}
              start={canActAs('OPERATOR') && classView.state !== 'DELETED' ? setWork : undefined}
            />
            <OtherGuests classView={classView} />
            <h2>{texts.runs}</h2>
            {classView.runs.length === 0 ? <p>{texts.noRuns}</p> : <RunTable runs={classView.runs} />}
            {work && <ClassSheet classView={classView} action={work} onClose={close} />}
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
  start(work: ClassAction): void;
}

/** Buttons for what concerns the class as a whole. */
function ClassActions({ classView, start }: ClassActionsProps) {
  const [many, setMany] = useState(1);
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
                aria-label={texts.many}
                value={many}
                onInput={({ currentTarget }) => setMany(currentTarget.valueAsNumber || 1)}
              />
              <button type="button" onClick={() => start({ kind: 'add', count: many })}>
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

/** Guests of a class that are no student's. */
function OtherGuests({ classView }: { classView: ClassView }) {
  const { teacherMachine, baseTemplates, halfMade, leaving } = classView;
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
      {halfMade.length > 0 && (
        <section class="card">
          <h2>{texts.halfMade}</h2>
          <Lines items={halfMade.map(({ name, node, message }) => planTexts.place(name, node, message))} />
        </section>
      )}
      {leaving.length > 0 && (
        <section class="card">
          <h2>{texts.leaving}</h2>
          <Lines items={leaving.map(({ name, node, reason }) => planTexts.place(name, node, reason))} />
        </section>
      )}
    </div>
  );
}

interface StudentsProps {
  readonly students: ClassView['students'];
  /** Begins what is to be done; nothing can be selected without it. */
  start?(work: ClassAction): void;
}

/** The students' machines; those that are selected can be made anew. */
function Students({ students, start }: StudentsProps) {
  const [selected, setSelected] = useState<ReadonlySet<number>>(new Set());
  const [refreshBase, setRefresh] = useState(false);
  const all = new Set(students.flatMap(({ number }) => number ?? []));
  const numbers = [...selected].filter((number) => all.has(number));
  const toggle = (number: number) => {
    const one = new Set([number]);
    setSelected(selected.has(number) ? selected.difference(one) : selected.union(one));
  };
  return (
    <section>
      <h2>{texts.students}</h2>
      {students.length === 0 && <p class="empty">{texts.noStudents}</p>}
      <ul class="students">
        {students.map((machine) => (
          <Student
            key={machine.id}
            machine={machine}
            isSelected={machine.number !== null && selected.has(machine.number)}
            toggle={start && toggle}
          />
        ))}
      </ul>
      {start && students.length > 0 && (
        <div class="actions above">
          <label class="check">
            <input
              type="checkbox"
              checked={numbers.length === all.size}
              onChange={({ currentTarget }) => setSelected(currentTarget.checked ? all : new Set())}
            />
            {texts.all}
          </label>
          {numbers.length > 0 && (
            <>
              <label class="check">
                <input
                  type="checkbox"
                  checked={refreshBase}
                  onChange={({ currentTarget }) => setRefresh(currentTarget.checked)}
                />
                {texts.refresh}
              </label>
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
  readonly machine: ClassView['students'][number];
  readonly isSelected: boolean;
  toggle?(number: number): void;
}

function Student({ machine, isSelected, toggle }: StudentProps) {
  const { number, name, vmid, node, state, assignedTo } = machine;
  const [word, look] = machineStateLabels[state];
  return (
    <li>
      <label>
        {toggle && number !== null && (
          <input type="checkbox" checked={isSelected} onChange={() => toggle(number)} />
        )}
        <strong>{assignedTo ?? texts.student(number)}</strong>
        <span>
          <StateIcon state={look} /> {word}
        </span>
        <small>{texts.guest(name, vmid, node)}</small>
      </label>
    </li>
  );
}

/** How far a class is. */
export function ClassTag({ state }: Pick<ClassView, 'state'>) {
  const [word, look] = classStateLabels[state];
  return <span class={`tag ${look}`}>{word}</span>;
}

import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { readWhole } from '../../actions/typed.ts';
import { useQuery } from '../../live/address.ts';
import { may } from '../../live/session.ts';
import { useAnswer } from '../../live/use-answer.ts';
import { Answered } from '../../parts/answered.tsx';
import { Fact } from '../../parts/fact.tsx';
import { Missing } from '../../parts/missing.tsx';
import { usePageTitle } from '../../parts/page-title.ts';
import { Lines } from '../../parts/plan-lines.tsx';
import { classTexts as texts } from '../../texts/classes.ts';
import { planTexts } from '../../texts/plan.ts';
import { RunTable } from '../runs/finished-runs.tsx';
import { classDocument, type ClassShown } from './class-documents.ts';
import { ClassSheet, type ClassWork } from './class-sheet.tsx';
import { ClassTag } from './class-tag.tsx';
import { Students } from './students.tsx';

/** A class: its machines, and all that can be done with them. */
export function ClassPage() {
  const number = readWhole(useRoute().params['id'] ?? '');
  const answer = useAnswer(classDocument, { number }, { kinds: ['classes'] });
  const [query, change] = useQuery();
  const [chosen, setWork] = useState<ClassWork>();
  const shown = answer.data?.class;
  usePageTitle(shown?.name ?? String(number));
  const work = chosen ?? (query['deploy'] && may('OPERATOR') ? { kind: 'deploy' as const } : undefined);
  const close = () => {
    setWork(undefined);
    change({ deploy: undefined });
    void answer.askAgain();
  };
  return (
    <Answered answer={answer}>
      {() =>
        shown ? (
          <>
            <div class="heading">
              <div class="tags">
                <h1>{shown.name}</h1>
                <ClassTag state={shown.state} />
              </div>
            </div>
            {shown.state !== 'DELETED' && <Works shown={shown} start={setWork} />}
            <Facts shown={shown} />
            <Students
              students={shown.students}
              start={may('OPERATOR') && shown.state !== 'DELETED' ? setWork : undefined}
            />
            <Others shown={shown} />
            <h2>{texts.runs}</h2>
            {shown.runs.length === 0 ? <p>{texts.noRuns}</p> : <RunTable runs={shown.runs} />}
            {work && <ClassSheet shown={shown} work={work} onClose={close} />}
          </>
        ) : (
          <Missing text={texts.missing} />
        )
      }
    </Answered>
  );
}

interface WorksProps {
  readonly shown: ClassShown;
  start(work: ClassWork): void;
}

/** Buttons for what concerns the class as a whole. */
function Works({ shown, start }: WorksProps) {
  const [many, setMany] = useState(1);
  const isMissing = shown.state === 'DRAFT' || shown.state === 'DEGRADED';
  return (
    <div class="actions above">
      {may('OPERATOR') && (
        <>
          <button
            type="button"
            class={isMissing ? 'primary' : undefined}
            onClick={() => start({ kind: 'deploy' })}
          >
            {texts.deploy}
          </button>
          {shown.state !== 'DRAFT' && (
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
      {may('ADMIN') && (
        <button type="button" class="danger" onClick={() => start({ kind: 'delete' })}>
          {texts.delete}
        </button>
      )}
    </div>
  );
}

function Facts({ shown }: { shown: ClassShown }) {
  const { description, teacher, cluster, sourceVmid, vmidFirst, vmidLast, pool, tags, nodes } = shown;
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
function Others({ shown }: { shown: ClassShown }) {
  const { teacherMachine, baseTemplates, halfMade, leaving } = shown;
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

import { useRoute } from 'preact-iso/router';
import { readWhole } from '../../actions/typed.ts';
import { useAnswer } from '../../live/use-answer.ts';
import { Answered } from '../../parts/answered.tsx';
import { Fact } from '../../parts/fact.tsx';
import { formatBytes } from '../../parts/format.ts';
import { Missing } from '../../parts/missing.tsx';
import { usePageTitle } from '../../parts/page-title.ts';
import { RunProgress } from '../../parts/run-progress.tsx';
import { RunState } from '../../parts/run-state.tsx';
import { Age, Duration } from '../../parts/time.tsx';
import { runProgressTexts, runTexts as texts } from '../../texts/runs.ts';
import { outcomeWords, runKindWords, triggerWords } from '../../texts/states.ts';
import { RunActions } from './run-actions.tsx';
import { patchRun, runDocument, type RunStory } from './run-question.ts';
import { StepTable } from './step-table.tsx';
import { Strip } from './strip.tsx';

/** One run: what it does, how far it is, and what came of each step. */
export function RunPage() {
  const number = readWhole(useRoute().params['id'] ?? '');
  return number > 0 ? <KnownRun number={number} /> : <NoRun />;
}

function KnownRun({ number }: { number: number }) {
  const answer = useAnswer(runDocument, { number }, { kinds: ['runs', 'clusters'], patch: patchRun });
  return (
    <Answered answer={answer}>
      {({ replicationRun: run }) => (run === null ? <NoRun /> : <Story run={run} />)}
    </Answered>
  );
}

function NoRun() {
  usePageTitle(texts.missing);
  return (
    <Missing text={texts.missing}>
      <a href="/runs">{texts.all}</a>
    </Missing>
  );
}

function Story({ run }: { run: RunStory }) {
  const title = texts.title(runKindWords[run.kind], run.databaseId);
  usePageTitle(title);
  return (
    <>
      <div class="heading">
        <h1>
          {title} <RunState run={run} />
        </h1>
        <RunActions run={run} />
      </div>
      <Announcement run={run} />
      {run.status !== 'FINISHED' && <RunProgress run={run} />}
      {run.errorMessage !== null && <p class="notice bad">{run.errorMessage}</p>}
      <RunFacts run={run} />
      <Strip run={run} steps={run.steps} />
      <section aria-labelledby="steps">
        <h2 id="steps">{texts.steps}</h2>
        {run.steps.length > 0 ? (
          <StepTable steps={run.steps} />
        ) : (
          <p class="empty">{run.status === 'FINISHED' ? texts.hadNoSteps : texts.noSteps}</p>
        )}
      </section>
    </>
  );
}

/** Tells those who do not see the bar how far the run is, at quarters only, and how it ended. */
function Announcement({ run: { percent, outcome } }: { run: RunStory }) {
  const quarter = Math.floor(percent / 25) * 25;
  const told = outcome === null ? quarter > 0 && texts.quarter(quarter) : outcomeWords[outcome];
  return (
    <p class="hidden" role="status">
      {told}
    </p>
  );
}

function RunFacts({ run }: { run: RunStory }) {
  return (
    <dl class="facts">
      <Fact name={texts.cluster}>
        <a href={`/clusters/${encodeURIComponent(run.clusterId)}`}>{run.clusterId}</a>
      </Fact>
      {run.class && (
        <Fact name={texts.class}>
          <a href={`/classes/${run.class.databaseId}`}>{run.class.name}</a>
        </Fact>
      )}
      <Fact name={texts.trigger}>{triggerWords[run.trigger]}</Fact>
      <Fact name={texts.asked}>
        <Age at={run.createdAt} />
      </Fact>
      {run.startedAt !== null && (
        <>
          <Fact name={texts.begun}>
            <Age at={run.startedAt} />
          </Fact>
          <Fact name={run.finishedAt === null ? texts.soFar : texts.took}>
            <Duration from={run.startedAt} to={run.finishedAt} />
          </Fact>
        </>
      )}
      {run.status === 'FINISHED' && (
        <Fact name={texts.steps}>
          {runProgressTexts.steps(run)}
          {Number(run.bytesDone) > 0 && `, ${formatBytes(run.bytesDone)}`}
        </Fact>
      )}
    </dl>
  );
}

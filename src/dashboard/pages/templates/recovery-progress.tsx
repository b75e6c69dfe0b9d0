import type { ComponentChildren } from 'preact';
import { Card, PageHeader } from '../../components/page.tsx';
import { RunProgress, RunState } from '../../components/progress.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { ErrorNotice } from '../../components/snippet.tsx';
import { useQuery } from '../../live/queries.ts';
import { nameRun } from '../../texts/states.ts';
import { patchRun, runDocument, type RunView } from '../runs/run-model.ts';

/** Shows a recovery's progress or failure in place of `children`, which need the template that it makes. */
export function AfterRecovery({ runNumber, children }: { runNumber: number; children: ComponentChildren }) {
  const result = useQuery(runDocument, { id: String(runNumber) }, { kinds: ['runs'], patch: patchRun });
  return (
    <QueryResult result={result}>
      {({ replicationRun: run }) => {
        if (run === null || run.outcome === 'SUCCEEDED') return children;
        if (run.retryRunId === null) return <RecoveryProgress run={run} />;
        return <AfterRecovery runNumber={run.retryRunId}>{children}</AfterRecovery>;
      }}
    </QueryResult>
  );
}

function RecoveryProgress({ run }: { run: RunView }) {
  const failure = run.steps.find(({ phase }) => phase === 'FAILED')?.errorMessage ?? run.errorMessage;
  return (
    <>
      <PageHeader
        title={nameRun(run)}
        breadcrumbs={[{ name: 'Templates', href: '/templates' }]}
        badges={<RunState run={run} />}
      />
      <Card title="Progress">
        {run.status !== 'FINISHED' && <RunProgress run={run} />}
        {failure !== null && <ErrorNotice message={failure} />}
        <a href={`/runs/${run.databaseId}`}>View run {run.databaseId}</a>
      </Card>
    </>
  );
}

import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { Card } from '../../components/page.tsx';
import { Commands } from '../../components/snippet.tsx';
import { Age } from '../../components/time.tsx';
import { mutate } from '../../live/client.ts';
import { now } from '../../live/connection.ts';
import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';
import { pluralize } from '../../texts/format.ts';

const diagnoseDocument = graphql(mutation('diagnoseCluster', 'findings { level subject message commands }'));

type Finding = ResultOf<typeof diagnoseDocument>['payload']['findings'][number];

const levelClasses = { OK: '', WARNING: 'warn', FAILURE: 'bad' };

/** Renders a button that runs the `template-hub doctor` checks, followed by the results and suggested fixes. */
export function Findings({ clusterId }: { clusterId: string }) {
  const [findings, setFindings] = useState<readonly Finding[]>();
  const [checkedAt, setCheckedAt] = useState<string>();
  const diagnose = async () => {
    setFindings(undefined);
    const payload = await mutate(diagnoseDocument, { clusterId });
    setFindings(payload.findings);
    setCheckedAt(new Date(now.value).toISOString());
    return payload;
  };
  const bad = findings?.filter(({ level }) => level !== 'OK') ?? [];
  const good = findings?.filter(({ level }) => level === 'OK') ?? [];
  return (
    <Card title="Diagnostics">
      <p>Checks the cluster’s privileges, storages, clocks and certificate.</p>
      <div class="actions above">
        <ActionButton action={diagnose}>Run diagnostics</ActionButton>
        {findings && checkedAt && (
          <small>
            Last run <Age at={checkedAt} />
          </small>
        )}
      </div>
      <div aria-live="polite">
        <FindingList findings={bad.toSorted((a, b) => a.level.localeCompare(b.level))} />
        {good.length > 0 && (
          <details>
            <summary>{pluralize(good.length, 'check')} passed</summary>
            <FindingList findings={good} />
          </details>
        )}
      </div>
    </Card>
  );
}

const levelLabels = { OK: 'Passed', WARNING: 'Warning', FAILURE: 'Failed' };

/** Findings that the same commands fix share one notice. */
function FindingList({ findings }: { findings: readonly Finding[] }) {
  const groups = Map.groupBy(findings, ({ subject, message, commands }) =>
    JSON.stringify(commands.length > 0 ? commands : { subject, message }),
  );
  return [...groups].map(([key, group]) => <FindingNotice key={key} findings={group} />);
}

function FindingNotice({ findings }: { findings: readonly Finding[] }) {
  const [first] = findings;
  if (!first) return null;
  return (
    <div class={`notice ${levelClasses[first.level]}`}>
      {findings.map(({ level, subject, message }) => (
        <p key={`${subject} ${message}`}>
          <strong>
            {subject}: {levelLabels[level]}.
          </strong>{' '}
          {message}
        </p>
      ))}
      <Commands commands={first.commands} label={first.subject} />
    </div>
  );
}

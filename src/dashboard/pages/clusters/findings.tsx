import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { Card } from '../../components/page.tsx';
import { Commands } from '../../components/snippet.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';
import { pluralize } from '../../texts/format.ts';

const diagnoseDocument = graphql(mutation('diagnoseCluster', 'findings { level subject message commands }'));

type Finding = ResultOf<typeof diagnoseDocument>['payload']['findings'][number];

const levelClasses = { OK: '', WARNING: 'warn', FAILURE: 'bad' };

/** Renders a button that runs the `template-hub doctor` checks, followed by the results and suggested fixes. */
export function Findings({ clusterId }: { clusterId: string }) {
  const [findings, setFindings] = useState<readonly Finding[]>();
  const diagnose = async () => {
    const payload = await mutate(diagnoseDocument, { clusterId });
    if (payload.userErrors.length === 0) setFindings(payload.findings);
    return payload.userErrors;
  };
  const bad = findings?.filter(({ level }) => level !== 'OK') ?? [];
  const good = findings?.filter(({ level }) => level === 'OK') ?? [];
  return (
    <Card title="Diagnostics">
      <p>Checks the cluster’s privileges, storages, clocks and certificate.</p>
      <div class="actions above">
        <ActionButton action={diagnose}>Run diagnostics</ActionButton>
      </div>
      <div aria-live="polite">
        {bad
          .toSorted((a, b) => a.level.localeCompare(b.level))
          .map((finding) => (
            <FindingNotice key={`${finding.subject} ${finding.message}`} finding={finding} />
          ))}
        {good.length > 0 && (
          <details>
            <summary>{pluralize(good.length, 'check')} passed</summary>
            {good.map((finding) => (
              <FindingNotice key={`${finding.subject} ${finding.message}`} finding={finding} />
            ))}
          </details>
        )}
      </div>
    </Card>
  );
}

const levelLabels = { OK: 'Passed', WARNING: 'Warning', FAILURE: 'Failed' };

function FindingNotice({ finding }: { finding: Finding }) {
  const { level, subject, message, commands } = finding;
  return (
    <div class={`notice ${levelClasses[level]}`}>
      <p>
        <strong>
          {subject}: {levelLabels[level]}.
        </strong>{' '}
        {message}
      </p>
      <Commands commands={commands} label={subject} />
    </div>
  );
}

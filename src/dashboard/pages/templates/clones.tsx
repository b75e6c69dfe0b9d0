import { Fragment } from 'preact';
import { useState } from 'preact/hooks';
import {
  clonesQuery,
  describeEvidence,
  describeGuestState,
  groupClones,
} from '../../../domain/clone-groups.ts';
import { useAction } from '../../actions/action.tsx';
import { Feedback } from '../../actions/feedback.tsx';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { Card } from '../../components/page.tsx';
import { Age } from '../../components/time.tsx';
import { send } from '../../live/client.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { succeeded } from '../../live/outcome.ts';
import { canActAs, isReadOnly } from '../../live/session.ts';

const clonesDocument = graphql(clonesQuery);

type Report = NonNullable<ResultOf<typeof clonesDocument>['templateClones']>;

const columns: readonly Column<Report['possiblyRelated'][number]>[] = [
  { name: 'Guest', value: ({ name, vmid }) => `${name} (${vmid})` },
  { name: 'Node', value: ({ node }) => node },
  { name: 'State', value: describeGuestState },
  { name: 'Relation', value: describeEvidence },
];

/** Lists the guests that were cloned from a template. The query runs only on request, because it reads every guest. */
export function Clones({ clusterId, vmid }: { clusterId: string; vmid: number }) {
  const [report, setReport] = useState<Report | null>(null);
  const { isBusy, failure, run } = useAction({ showsFailure: true });
  if (!canActAs('OPERATOR'))
    return (
      <Card title="Clones">
        <p>Finding clones needs {isReadOnly.value ? 'a connection to Proxmox' : 'the operator role'}.</p>
      </Card>
    );
  const find = async () => {
    setReport(null);
    setReport((await send(clonesDocument, { clusterId, vmid })).templateClones);
    return succeeded;
  };
  const button = (
    <button type="button" disabled={isBusy} onClick={() => void run(find)}>
      {isBusy ? 'Reading the guests…' : 'Find clones'}
    </button>
  );
  return (
    <Card title="Clones" actions={button}>
      <Feedback outcome={failure} />
      {report ? (
        <CloneGroups report={report} />
      ) : (
        <p>Find the guests that were cloned from the original or its replicas.</p>
      )}
    </Card>
  );
}

function CloneGroups({ report }: { report: Report }) {
  return (
    <>
      {groupClones(report).map(({ title, note, clones }) => (
        <Fragment key={title}>
          <h3>{title}</h3>
          {note && <p>{note}</p>}
          {clones.length > 0 && (
            <DataTable
              label={title}
              rows={clones}
              columns={columns}
              getKey={({ vmid, baseVmid }) => `${vmid} ${baseVmid}`}
              hasFilter
            />
          )}
        </Fragment>
      ))}
      <p class={report.isComplete ? 'notice' : 'notice warn'}>{report.caveats.join(' ')}</p>
      <p>
        Read from Proxmox <Age at={report.readAt} />. A reading is reused for a minute.
      </p>
    </>
  );
}

import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { readWhole } from '../../actions/typed.ts';
import type { ResultOf } from '../../live/graphql.ts';
import { graphql } from '../../live/graphql.ts';
import { templateFields } from '../../live/rows.ts';
import { may } from '../../live/session.ts';
import { useAnswer } from '../../live/use-answer.ts';
import { Answered } from '../../parts/answered.tsx';
import { Fact } from '../../parts/fact.tsx';
import { formatBytes } from '../../parts/format.ts';
import { Missing } from '../../parts/missing.tsx';
import { usePageTitle } from '../../parts/page-title.ts';
import { Age } from '../../parts/time.tsx';
import { changeWords, systemWords } from '../../texts/states.ts';
import { templateTexts as texts } from '../../texts/template.ts';
import { CloneSnippets } from './clone-snippets.tsx';
import { PlaceList } from './place-list.tsx';
import { ReplicateSheet } from './replicate-sheet.tsx';

const templateDocument = graphql(
  `
    query TemplatePage($clusterId: String!, $vmid: Int!) {
      template(clusterId: $clusterId, vmid: $vmid) {
        ...TemplateRow
        cores
        memoryBytes
        linkedClones
        createdAt
        lastVerifiedAt
        sourceVmid
        sourceClusterId
        cluster {
          name
          host
          port
        }
        class {
          databaseId
          name
        }
      }
      classes {
        databaseId
        name
        sourceVmid
        cluster {
          clusterId
        }
      }
      templateChanges(clusterId: $clusterId, vmid: $vmid, first: 20) {
        nodes {
          id
          at
          kind
          node
          detail
          runId
        }
      }
    }
  `,
  [templateFields],
);

type Found = ResultOf<typeof templateDocument>;
type Template = NonNullable<Found['template']>;

/** All about one template: what it is, where it is, how to clone it, and what happened to it. */
export function TemplatePage() {
  const { clusterId = '', vmid = '' } = useRoute().params;
  const variables = { clusterId, vmid: readWhole(vmid) };
  const answer = useAnswer(templateDocument, variables, { kinds: ['templates', 'changes', 'runs'] });
  usePageTitle(answer.data?.template?.name ?? texts.title(variables.vmid));
  return (
    <Answered answer={answer}>
      {(found) =>
        found.template ? (
          <Story template={found.template} found={found} />
        ) : (
          <Missing text={texts.none(variables.vmid, variables.clusterId)} />
        )
      }
    </Answered>
  );
}

function Story({ template, found }: { template: Template; found: Found }) {
  const [isReplicating, setReplicating] = useState(false);
  const { name, vmid, clusterId, cluster, kind, isReplica } = template;
  const users = found.classes.filter(
    (used) => used.sourceVmid === vmid && used.cluster?.clusterId === clusterId,
  );
  return (
    <>
      <div class="heading">
        <h1>
          {name} <small>{vmid}</small>
        </h1>
        <div class="actions">
          {cluster && (
            <a href={`https://${cluster.host}:${cluster.port}/#v1:0:=${kind.toLowerCase()}%2F${vmid}`}>
              {texts.inProxmox}
            </a>
          )}
          {!isReplica && may('OPERATOR') && (
            <button type="button" class="primary" onClick={() => setReplicating(true)}>
              {texts.replicate}
            </button>
          )}
        </div>
      </div>
      <div class="cards">
        <Facts template={template} />
        {template.placements.length > 0 && (
          <section class="card">
            <h2>{texts.places}</h2>
            <PlaceList row={template} />
          </section>
        )}
        <CloneSnippets template={template} />
        {users.length > 0 && (
          <section class="card">
            <h2>{texts.classes}</h2>
            <ul class="lines">
              {users.map((used) => (
                <li key={used.databaseId}>
                  <a href={`/classes/${used.databaseId}`}>{used.name}</a>
                </li>
              ))}
            </ul>
          </section>
        )}
        <History changes={found.templateChanges.nodes} />
      </div>
      {isReplicating && <ReplicateSheet templates={[template]} onClose={() => setReplicating(false)} />}
    </>
  );
}

function Facts({ template }: { template: Template }) {
  const { clusterId, node, kind, osType, cores, memoryBytes, diskBytes, storages, tags, pool } = template;
  const origin = template.sourceClusterId ?? clusterId ?? '';
  const facts: readonly (readonly [string, string | null])[] = [
    [texts.kind, texts.kinds[kind]],
    [texts.system, osType && (systemWords[osType] ?? osType)],
    [texts.cores, cores === null ? null : String(cores)],
    [texts.memory, memoryBytes === null ? null : formatBytes(memoryBytes)],
    [texts.disks, diskBytes === null ? null : `${formatBytes(diskBytes)} · ${storages.join(', ')}`],
    [texts.tags, tags.join(', ')],
    [texts.pool, pool],
    [texts.linkedClones, template.linkedClones === null ? null : texts.yesNo(template.linkedClones)],
  ];
  return (
    <section class="card">
      <h2>{texts.facts}</h2>
      <dl class="facts">
        <Fact name={texts.where}>
          <a href={`/clusters/${encodeURIComponent(clusterId ?? '')}`}>{clusterId}</a> / {node}
        </Fact>
        {template.sourceVmid !== null && (
          <Fact name={texts.copyOf}>
            <a href={`/templates/${encodeURIComponent(origin)}/${template.sourceVmid}`}>
              {template.sourceVmid}
            </a>{' '}
            {template.sourceClusterId !== null && texts.inCluster(template.sourceClusterId)}
          </Fact>
        )}
        {facts.map(([name, value]) =>
          value ? (
            <Fact key={name} name={name}>
              {value}
            </Fact>
          ) : null,
        )}
        <Fact name={texts.lastSeen}>
          {template.lastVerifiedAt === null ? texts.never : <Age at={template.lastVerifiedAt} />}
        </Fact>
      </dl>
    </section>
  );
}

function History({ changes }: { changes: Found['templateChanges']['nodes'] }) {
  return (
    <section class="card">
      <h2>{texts.history}</h2>
      {changes.length === 0 && <p>{texts.noHistory}</p>}
      <ul class="lines">
        {changes.map(({ id, at, kind, node, detail, runId }) => (
          <li key={id}>
            {changeWords[kind]} {node !== null && texts.on(node)} <Age at={at} />{' '}
            {runId !== null && <a href={`/runs/${runId}`}>{texts.run(runId)}</a>}
            {detail !== null && <small> {detail}</small>}
          </li>
        ))}
      </ul>
    </section>
  );
}

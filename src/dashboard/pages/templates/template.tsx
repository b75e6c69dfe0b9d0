import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { parseInteger } from '../../actions/input-parsers.ts';
import { Fact } from '../../components/fact.tsx';
import { formatBytes } from '../../components/format.ts';
import { usePageTitle } from '../../components/hooks.ts';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { Age } from '../../components/time.tsx';
import { templateFields } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { changeLabels, osLabels } from '../../texts/states.ts';
import { integrityLabels, templateTexts as texts } from '../../texts/templates.ts';
import { CloneSnippets } from './clone-snippets.tsx';
import { PlacementList } from './placements.tsx';
import { ReplicateSheet } from './replica-sheets.tsx';

const templateDocument = graphql(
  `
    query TemplatePage($clusterId: String!, $vmid: Int!) {
      template(clusterId: $clusterId, vmid: $vmid) {
        ...TemplateRow
        integrity
        integrityDetail
        buildId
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

type TemplateData = ResultOf<typeof templateDocument>;
type Template = NonNullable<TemplateData['template']>;

/** Shows a template's details, status on each node, clone commands and history. */
export function TemplatePage() {
  const { clusterId = '', vmid = '' } = useRoute().params;
  const variables = { clusterId, vmid: parseInteger(vmid) };
  const result = useQuery(templateDocument, variables, { kinds: ['templates', 'changes', 'runs'] });
  usePageTitle(result.data?.template?.name ?? texts.title(variables.vmid));
  return (
    <QueryResult result={result}>
      {(data) =>
        data.template ? (
          <TemplateDetails template={data.template} data={data} />
        ) : (
          <NotFound text={texts.none(variables.vmid, variables.clusterId)} />
        )
      }
    </QueryResult>
  );
}

function TemplateDetails({ template, data }: { template: Template; data: TemplateData }) {
  const [isReplicating, setReplicating] = useState(false);
  const { name, vmid, clusterId, cluster, kind, isReplica } = template;
  const classes = data.classes.filter(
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
          {!isReplica && canActAs('OPERATOR') && (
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
            <h2>{texts.placements}</h2>
            <PlacementList row={template} />
          </section>
        )}
        <CloneSnippets template={template} />
        {classes.length > 0 && (
          <section class="card">
            <h2>{texts.classes}</h2>
            <ul class="lines">
              {classes.map((used) => (
                <li key={used.databaseId}>
                  <a href={`/classes/${used.databaseId}`}>{used.name}</a>
                </li>
              ))}
            </ul>
          </section>
        )}
        <History changes={data.templateChanges.nodes} />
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
    [texts.integrity, integrityLabels[template.integrity]],
    [texts.integrityDetail, template.integrityDetail],
    [texts.build, template.buildId],
    [texts.system, osType && (osLabels[osType] ?? osType)],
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
          <Age at={template.lastVerifiedAt} fallback={texts.never} />
        </Fact>
      </dl>
    </section>
  );
}

function History({ changes }: { changes: TemplateData['templateChanges']['nodes'] }) {
  return (
    <section class="card">
      <h2>{texts.history}</h2>
      {changes.length === 0 && <p>{texts.noHistory}</p>}
      <ul class="lines">
        {changes.map(({ id, at, kind, node, detail, runId }) => (
          <li key={id}>
            {changeLabels[kind]} {node !== null && texts.on(node)} <Age at={at} />{' '}
            {runId !== null && <a href={`/runs/${runId}`}>{texts.run(runId)}</a>}
            {detail !== null && <small> {detail}</small>}
          </li>
        ))}
      </ul>
    </section>
  );
}

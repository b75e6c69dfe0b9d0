import { ExternalLink } from 'lucide-preact';
import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { nameState } from '../../../domain/state-names.ts';
import { actsAsOriginal } from '../../../domain/template-role.ts';
import { parseInteger } from '../../actions/input-parsers.ts';
import { ChangeList } from '../../components/change-line.tsx';
import { Fact } from '../../components/fact.tsx';
import { Card, PageHeader } from '../../components/page.tsx';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { Age } from '../../components/time.tsx';
import { changeFields, templateFields } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { usePageQuery } from '../../live/page-query.ts';
import { canActAs } from '../../live/session.ts';
import { parseNumber } from '../../live/template-search.ts';
import { formatBytes } from '../../texts/format.ts';
import { osLabels } from '../../texts/states.ts';
import { policyFields } from '../policy/policy-form.ts';
import { AdoptSheet, findAdoptionCause } from '../templates/adopt-sheet.tsx';
import { CloneSnippets } from '../templates/clone-snippets.tsx';
import { Clones } from '../templates/clones.tsx';
import { DiscardEditsSheet } from '../templates/discard-edits-sheet.tsx';
import { hasReplicas, isCopied, lacksCopies } from '../templates/filter.ts';
import { useKeptImages } from '../templates/image-parts.tsx';
import { KeptImages } from '../templates/kept-images.tsx';
import { Lineage } from '../templates/lineage.tsx';
import { SingleRowMatrix } from '../templates/matrix.tsx';
import { sortPlacements } from '../templates/originals.ts';
import { AfterRecovery } from '../templates/recovery-progress.tsx';
import { RemoveSheet, ReplicateSheet, StopCopyingSheet } from '../templates/replica-sheets.tsx';
import { isExcluded, StoppedNotice } from '../templates/stopped-notice.tsx';
import { getTemplatePath, TemplateTag } from '../templates/template-tag.tsx';
import { DeletedNotice } from './deleted-notice.tsx';
import { TemplateProblems } from './template-problems.tsx';

const templateDocument = graphql(
  `
    query TemplatePage($clusterId: String!, $vmid: Int!) {
      template(clusterId: $clusterId, vmid: $vmid) {
        ...TemplateRow
        isBaseCopy
        integrityDetail
        buildId
        cores
        memoryBytes
        linkedClones
        createdAt
        lastVerifiedAt
        clusterNode {
          state
        }
        sourceClusterId
        cluster {
          name
          host
          port
          replicationPolicy {
            ...Policy
          }
        }
        class {
          databaseId
          name
        }
        changes {
          ...ChangeRow
        }
      }
    }
  `,
  [templateFields, changeFields, policyFields],
);

type TemplateData = ResultOf<typeof templateDocument>;
type Template = NonNullable<TemplateData['template']>;

/** Shows a template's problems, nodes, lineage, details and clone commands, and the history of it and its copies. */
export function TemplatePage() {
  const runNumber = parseInteger(useRoute().query['recovery'] ?? '');
  const page = <TemplateLoader />;
  return runNumber > 0 ? <AfterRecovery runNumber={runNumber}>{page}</AfterRecovery> : page;
}

function TemplateLoader() {
  const { clusterId = '', vmid = '' } = useRoute().params;
  const variables = { clusterId, vmid: parseNumber(vmid) ?? 0 };
  const result = usePageQuery(templateDocument, variables, {
    kinds: ['clusters', 'templates', 'changes', 'runs', 'families'],
  });
  if (result.error?.code === 'CLUSTER_NOT_FOUND') return <NotFound text={`Cluster ${clusterId} not found`} />;
  return (
    <QueryResult result={result}>
      {(data) =>
        data.template ? (
          <TemplateDetails template={data.template} refetch={result.refetch} />
        ) : (
          <NotFound text={`Template ${vmid} not found in cluster ${clusterId}`} />
        )
      }
    </QueryResult>
  );
}

type Dialog = 'replicate' | 'remove' | 'stop' | 'adopt' | 'discardEdits';

function Actions({ template, open }: { template: Template; open: (dialog: Dialog) => void }) {
  const { vmid, cluster, kind, isReplica, isClassTemplate } = template;
  const isStopped = cluster?.replicationPolicy && isExcluded(template, cluster.replicationPolicy);
  // "Stop copying" excludes the name, so on a displaced original it would stop the current one.
  const hasName = template.state !== 'MISSING' && template.displacedByVmid === null;
  const canStop = actsAsOriginal(template) && hasName && isCopied(template) && !isStopped;
  return (
    <>
      {cluster && template.state !== 'MISSING' && (
        <a
          class="button"
          href={`https://${cluster.host}:${cluster.port}/#v1:0:=${kind.toLowerCase()}%2F${vmid}`}
        >
          <ExternalLink /> Open in Proxmox
        </a>
      )}
      {canActAs('ADMIN') && findAdoptionCause(template) && (
        <button type="button" onClick={() => open('adopt')}>
          Adopt
        </button>
      )}
      {canActAs('ADMIN') && !isClassTemplate && (isReplica || hasReplicas(template)) && (
        <button type="button" class="danger" onClick={() => open('remove')}>
          {isReplica ? 'Remove replica' : 'Remove replicas'}
        </button>
      )}
      {canActAs('ADMIN') && canStop && (
        <button type="button" class="danger" onClick={() => open('stop')}>
          Stop copying
        </button>
      )}
      {canActAs('ADMIN') && template.integrity === 'MODIFIED' && template.state === 'PRESENT' && (
        <button type="button" class="danger" onClick={() => open('discardEdits')}>
          Discard edits
        </button>
      )}
      {canActAs('OPERATOR') && lacksCopies(template) && (
        <button type="button" class="primary" onClick={() => open('replicate')}>
          Replicate
        </button>
      )}
    </>
  );
}

interface TemplateDetailsProps {
  readonly template: Template;
  refetch(): Promise<void>;
}

function TemplateDetails({ template, refetch }: TemplateDetailsProps) {
  const [dialog, open] = useState<Dialog>();
  const { name, vmid, clusterId, isReplica, integrityDetail } = template;
  const kept = useKeptImages({ clusterId: clusterId ?? '', vmid });
  const policy = template.cluster?.replicationPolicy;
  const row = sortPlacements(template);
  const close = () => {
    open(undefined);
    void refetch();
  };
  return (
    <>
      <PageHeader
        title={name}
        breadcrumbs={[{ name: 'Templates', href: '/templates' }]}
        badges={<TemplateTag template={template} />}
        actions={<Actions template={template} open={open} />}
      />
      {integrityDetail && <p class="notice warn">{integrityDetail}</p>}
      {template.state === 'MISSING' && actsAsOriginal(template) && <DeletedNotice template={template} />}
      <DisplacedNotice template={template} />
      <ClassBaseNotice template={template} />
      {policy && actsAsOriginal(template) && template.state !== 'MISSING' && (
        <StoppedNotice template={template} policy={policy} onResumed={refetch} />
      )}
      {clusterId && <TemplateProblems clusterId={clusterId} vmid={vmid} />}
      {row.placements.length > 0 && <SingleRowMatrix row={row} />}
      {template.state !== 'PREVIOUS' && <Lineage template={template} />}
      <QueryResult result={kept}>
        {(images) => <KeptImages clusterId={clusterId ?? ''} images={images} />}
      </QueryResult>
      {clusterId && <Clones key={`${clusterId}/${vmid}`} clusterId={clusterId} vmid={vmid} />}
      <div class="grid">
        <Facts template={template} />
        <CloneSnippets template={row} />
      </div>
      <Card title="History">
        <ChangeList changes={template.changes} />
      </Card>
      {dialog === 'replicate' && <ReplicateSheet templates={[template]} onClose={close} />}
      {dialog === 'discardEdits' && (
        <DiscardEditsSheet clusterId={clusterId ?? ''} vmid={vmid} onClose={close} />
      )}
      {dialog === 'adopt' && (
        <AdoptSheet template={template} originalName={kept.data?.[0]?.name} onClose={close} />
      )}
      {dialog === 'stop' && <StopCopyingSheet clusterId={clusterId ?? ''} vmid={vmid} onClose={close} />}
      {dialog === 'remove' && (
        <RemoveSheet
          clusterId={clusterId ?? ''}
          selection={isReplica ? { vmids: [vmid] } : { sourceVmids: [vmid] }}
          onClose={close}
        />
      )}
    </>
  );
}

function DisplacedNotice({ template }: { template: Template }) {
  const { clusterId, versionedName, displacedByVmid: vmid } = template;
  if (vmid === null) return null;
  return (
    <div class="notice">
      <p>
        <strong>
          The name {versionedName} now refers to{' '}
          <a href={getTemplatePath({ clusterId, vmid })}>template {vmid}</a>.
        </strong>{' '}
        This original is no longer copied automatically. A node that has only this image may still clone it by
        name.
      </p>
    </div>
  );
}

/** Without this, a base looks like a replica of the original that its lineage shows. */
function ClassBaseNotice({ template }: { template: Template }) {
  const { isClassTemplate, isBaseCopy, class: owner } = template;
  if (!isClassTemplate || !owner) return null;
  return (
    <div class="notice">
      <p>
        This is {isBaseCopy ? 'a copy of a base' : 'a base'} of the class{' '}
        <a href={`/classes/${owner.databaseId}`}>{owner.name}</a>. Its content can differ from that of the
        template that the class started from.
      </p>
    </div>
  );
}

const kindLabels = { QEMU: 'VM', LXC: 'Container' };

function Facts({ template }: { template: Template }) {
  const { clusterId, node, kind, osType, cores, memoryBytes, diskBytes, storages, tags, pool } = template;
  const { family, version, channels } = template;
  const isDeleted = template.state === 'MISSING';
  const cloneModes = template.linkedClones ? 'Linked or full' : 'Full only';
  const facts: readonly (readonly [string, string | null])[] = [
    ['Versioned name', template.versionedName === template.name ? null : template.versionedName],
    ['Channels', channels.map(({ name }) => name).join(', ')],
    ['VMID', String(template.vmid)],
    ['Type', kindLabels[kind]],
    ['Integrity', isDeleted ? null : nameState(template.integrity)],
    ['OS', osType && (osLabels[osType] ?? osType)],
    ['Cores', cores === null ? null : String(cores)],
    ['Memory', memoryBytes === null ? null : formatBytes(memoryBytes)],
    ['Disks', diskBytes === null ? null : `${formatBytes(diskBytes)} · ${storages.join(', ')}`],
    ['Tags', tags.join(', ')],
    ['Pool', pool],
    ['Clone modes', isDeleted || template.linkedClones === null ? null : cloneModes],
  ];
  return (
    <section class="card">
      <h2>Details</h2>
      <dl class="facts">
        <Fact name="Location">
          <a href={`/clusters/${encodeURIComponent(clusterId ?? '')}`}>
            {template.cluster?.name ?? clusterId}
          </a>{' '}
          / {node}
        </Fact>
        {family && (
          <Fact name="Family">
            <a href={`/families/${family.name}`}>
              {family.name}, version {version?.name}
            </a>
          </Fact>
        )}
        {facts.map(([name, value]) =>
          value ? (
            <Fact key={name} name={name}>
              {value}
            </Fact>
          ) : null,
        )}
        <Fact name="Last seen">
          <Age at={template.lastVerifiedAt} fallback="Never" />
        </Fact>
      </dl>
    </section>
  );
}

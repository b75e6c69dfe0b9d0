import { useState } from 'preact/hooks';
import { userErrorFields, UserErrors } from '../../actions/action.tsx';
import { usePreview } from '../../actions/use-preview.ts';
import { formatBytes } from '../../components/format.ts';
import { Lines } from '../../components/plan-lines.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Advice } from '../../components/snippet.tsx';
import { Table } from '../../components/table.tsx';
import { send } from '../../live/client.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { linksTexts as texts } from '../../texts/clusters.ts';
import { planTexts } from '../../texts/plan.ts';
import { policyTexts } from '../../texts/policy.ts';

const linksDocument = graphql(`
  query Links {
    links {
      fromClusterId
      toClusterId
      templates {
        include {
          names
          tags
          pools
          vmids
        }
      }
      copies {
        id
      }
      transfers {
        id
        name
        percent
        run {
          databaseId
        }
      }
    }
  }
`);

type Link = ResultOf<typeof linksDocument>['links'][number];

/** Renders a table of the replication links to and from a cluster. */
export function Links({ clusterId }: { clusterId: string }) {
  const { data } = useQuery(linksDocument, {}, { kinds: ['clusters', 'runs', 'templates'] });
  const [opened, setOpened] = useState<Link>();
  const links =
    data?.links.filter((link) => [link.fromClusterId, link.toClusterId].includes(clusterId)) ?? [];
  if (links.length === 0) return null;
  const names = texts.columns;
  return (
    <>
      <h2>{texts.title}</h2>
      <Table
        label={texts.title}
        rows={links}
        getKey={(link) => `${link.fromClusterId} ${link.toClusterId}`}
        columns={[
          [names.link, (link) => texts.link(link.fromClusterId, link.toClusterId)],
          [names.templates, formatSelection],
          [names.copies, ({ copies }) => copies.length],
          [names.transfers, renderTransfers],
          [
            names.next,
            (link) =>
              canActAs('OPERATOR') && (
                <button type="button" onClick={() => setOpened(link)}>
                  {texts.plan}
                </button>
              ),
          ],
        ]}
      />
      {opened && <LinkSheet link={opened} onClose={() => setOpened(undefined)} />}
    </>
  );
}

function formatSelection({ templates: { include } }: Link): string {
  if (!include) return texts.all;
  return [...include.names, ...include.tags, ...include.pools, ...include.vmids].join(', ');
}

function renderTransfers({ transfers }: Link) {
  if (transfers.length === 0) return null;
  return (
    <ul class="lines">
      {transfers.map(({ id, name, percent, run }) => (
        <li key={id}>
          <a href={`/runs/${run.databaseId}`}>{name}</a> {percent} %
        </li>
      ))}
    </ul>
  );
}

const planLinksDocument = graphql(
  `
    mutation PlanLinks($input: PlanLinksInput!) {
      planLinks(input: $input) {
        plans {
          errorMessage
          lines {
            sourceName
            bytes
            reason
          }
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

type LinkClusters = Pick<Link, 'fromClusterId' | 'toClusterId'>;

/** Previews the planned and blocked transfers of a link. Computing the plan contacts both clusters. */
function LinkSheet({ link, onClose }: { link: LinkClusters; onClose: () => void }) {
  const { fromClusterId, toClusterId } = link;
  const { plan, errors, isLoading } = usePreview(
    { fromClusterId, toClusterId },
    { load: fetchPlan, delay: 0 },
  );
  const sent = plan?.lines.filter(({ bytes }) => bytes !== null) ?? [];
  const blocked = plan?.lines.filter(({ bytes, reason }) => bytes === null && reason !== null) ?? [];
  return (
    <Sheet title={texts.link(fromClusterId, toClusterId)} onClose={onClose}>
      {isLoading && <p class="loading">{policyTexts.loading}</p>}
      <UserErrors errors={errors} />
      {plan && plan.errorMessage !== null && (
        <div class="notice bad">
          <Advice message={plan.errorMessage} />
        </div>
      )}
      {plan && plan.errorMessage === null && (
        <>
          {sent.length === 0 && <p>{planTexts.noChanges}</p>}
          <Lines
            items={sent.map(({ sourceName, bytes }) =>
              planTexts.copy(sourceName, toClusterId, formatBytes(bytes ?? 0)),
            )}
          />
          <Lines
            items={blocked.map(({ sourceName, reason }) =>
              planTexts.placement(sourceName, toClusterId, reason),
            )}
          />
        </>
      )}
    </Sheet>
  );
}

async function fetchPlan(input: LinkClusters) {
  const { plans, userErrors } = (await send(planLinksDocument, { input })).planLinks;
  return { plan: plans[0] ?? null, errors: userErrors };
}

import { usePageTitle } from '../../components/hooks.ts';
import { Card } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { graphql } from '../../live/graphql.ts';
import { useOfferedQuery } from '../../live/page-query.ts';
import { useLiveQuery, useQuery, type QueryState } from '../../live/queries.ts';
import { FirstSteps } from '../clusters/first-steps.tsx';
import { Headline, headlineFields } from '../problems/headline.tsx';
import { problemFields, problemKinds, ProblemsCard } from '../problems/problems.tsx';
import { originalsDocument, originalsQuery, type Originals } from '../templates/originals.ts';
import { TemplateMatrix } from '../templates/template-matrix.tsx';
import { recentChangeFields } from './change-groups.ts';
import { RecentChanges } from './recent-changes.tsx';
import { StorageCard } from './storage.tsx';
import './overview.css';

const overviewDocument = graphql(
  `
    query Overview {
      clusters {
        clusterId
      }
      headline {
        ...HeadlineRow
      }
      problems {
        ...ProblemRow
      }
      templateChanges(first: 100) {
        nodes {
          ...RecentChange
        }
      }
    }
  `,
  [recentChangeFields, headlineFields, problemFields],
);

/** The home page: the headline, the problems, the matrix of templates by nodes, and then filling storages and recent changes. */
export function OverviewPage() {
  usePageTitle('Overview');
  useOfferedQuery(originalsDocument);
  const { state, refetch } = useLiveQuery(originalsQuery);
  // The rest is asked for after the matrix's first answer, which a busy server would otherwise give last.
  if (!state.value.data && !state.value.error) return <p class="loading">Loading…</p>;
  return <Overview originals={{ ...state.value, refetch }} />;
}

function Overview({ originals }: { originals: QueryState<Originals> & { refetch(): Promise<void> } }) {
  const result = useQuery(overviewDocument, {}, { kinds: problemKinds });
  const { data } = result;
  if (data?.clusters.length === 0) return <FirstSteps />;
  return (
    <>
      <div class="summary">
        <QueryResult result={result}>
          {({ headline, problems }) => (
            <>
              <Headline {...headline} />
              <ProblemsCard problems={problems} isBelowHeadline />
            </>
          )}
        </QueryResult>
      </div>
      {/* Without templates, what to say depends on whether there is a cluster. */}
      {(data || originals.data?.total !== 0) && (
        <QueryResult result={originals}>{(loaded) => <TemplateMatrix originals={loaded} />}</QueryResult>
      )}
      {data && (
        <>
          <StorageCard />
          <Card title="Recent changes" actions={<a href="/changes">All changes</a>}>
            <RecentChanges changes={data.templateChanges.nodes} />
          </Card>
        </>
      )}
    </>
  );
}

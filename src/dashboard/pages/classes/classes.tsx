import { GraduationCap, Plus } from 'lucide-preact';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { useSearchParams } from '../../components/hooks.ts';
import { EmptyState, PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Age } from '../../components/time.tsx';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useAllPages } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { classesTexts as texts, classStateLabels } from '../../texts/classes.ts';
import { ClassTag } from './class.tsx';
import { NewClass } from './new-class.tsx';

const classesDocument = graphql(`
  query Classes($after: String) {
    page: classesConnection(first: 100, after: $after) {
      nodes {
        id
        databaseId
        name
        teacher
        owner
        sourceName
        state
        createdAt
        cluster {
          clusterId
          name
        }
        students {
          id
          state
        }
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`);

type ClassRow = ResultOf<typeof classesDocument>['page']['nodes'][number];

/** Renders the class list, or the form for creating a class if the URL has a `new` parameter. */
export function ClassesPage() {
  const [query, change] = useSearchParams();
  const result = useAllPages(classesDocument, ['classes']);
  if (query['new'] && canActAs('OPERATOR')) return <NewClass />;
  const view = query['view'] === 'deleted' ? 'deleted' : 'active';
  const create = canActAs('OPERATOR') && (
    <button type="button" class="primary" onClick={() => change({ new: 'yes' })}>
      <Plus /> {texts.create}
    </button>
  );
  return (
    <>
      <PageHeader
        title={texts.title}
        description={texts.description}
        actions={create}
        tabs={{ label: texts.viewsLabel, views: texts.views, view, change: (name) => change({ view: name }) }}
      />
      <QueryResult result={result}>
        {(classes) => (
          <DataTable
            label={texts.title}
            rows={classes.filter(({ state }) => (state === 'DELETED') === (view === 'deleted'))}
            columns={columns}
            getKey={({ id }) => id}
            hasFilter
            empty={
              <EmptyState
                icon={GraduationCap}
                title={texts.none[view]}
                action={create}
                docs="guides/classes.md"
              />
            }
          />
        )}
      </QueryResult>
    </>
  );
}

const columns: readonly Column<ClassRow>[] = [
  {
    name: texts.columns.name,
    value: ({ name }) => name,
    render: ({ databaseId, name }) => <a href={`/classes/${databaseId}`}>{name}</a>,
  },
  {
    name: texts.columns.state,
    value: ({ state }) => classStateLabels[state][0],
    render: ({ state }) => <ClassTag state={state} />,
  },
  { name: texts.columns.teacher, value: ({ teacher, owner }) => teacher ?? owner },
  { name: texts.columns.template, value: ({ sourceName }) => sourceName, isMinor: true },
  { name: texts.columns.cluster, value: ({ cluster }) => cluster?.name, isMinor: true },
  {
    name: texts.columns.students,
    value: ({ students }) => students.length,
    render: ({ students }) =>
      texts.existing(students.filter(({ state }) => state === 'PRESENT').length, students.length),
    isNumeric: true,
  },
  {
    name: texts.columns.created,
    value: ({ createdAt }) => createdAt,
    render: ({ createdAt }) => <Age at={createdAt} />,
    isMinor: true,
  },
];

import { GraduationCap, Plus } from 'lucide-preact';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { useSearchParams } from '../../components/hooks.ts';
import { EmptyState, PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Age } from '../../components/time.tsx';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useOfferedQuery } from '../../live/page-query.ts';
import { useAllPages } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { ClassTag } from './class.tsx';
import { labelClassState } from './labels.ts';
import { NewClass } from './new-class.tsx';

const classesDocument = graphql(`
  query Classes($after: String) {
    page: classes(first: 25, after: $after) {
      nodes {
        id
        databaseId
        name
        teacher
        owner
        sourceName
        state
        deletedAt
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

const viewLabels = { active: 'Active', deleted: 'Deleted' };

const emptyTitles = { active: 'No classes yet', deleted: 'No deleted classes' };

/** Renders the class list, or the form for creating a class if the URL has a `new` parameter. */
export function ClassesPage() {
  const [query, change] = useSearchParams();
  useOfferedQuery(classesDocument);
  const result = useAllPages(classesDocument, ['classes', 'clusters']);
  if (query['new'] && canActAs('TEACHER')) return <NewClass />;
  const view = query['view'] === 'deleted' ? 'deleted' : 'active';
  const create = canActAs('TEACHER') && (
    <button type="button" class="primary" onClick={() => change({ new: 'yes' })}>
      <Plus /> New class
    </button>
  );
  return (
    <>
      <PageHeader
        title="Classes"
        description="A class gives the teacher and each student their own VM, cloned from a template."
        actions={create}
        tabs={{ label: 'View', views: viewLabels, view, change: (name) => change({ view: name }) }}
      />
      <QueryResult result={result}>
        {(classes) => (
          <DataTable
            label="Classes"
            rows={classes.filter(({ state }) => (state === 'DELETED') === (view === 'deleted'))}
            columns={columns}
            getKey={({ id }) => id}
            hasFilter
            empty={
              <EmptyState
                icon={GraduationCap}
                title={emptyTitles[view]}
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
    name: 'Class',
    value: ({ name }) => name,
    render: ({ databaseId, name }) => <a href={`/classes/${databaseId}`}>{name}</a>,
  },
  {
    name: 'State',
    value: (row) => labelClassState(row)[0],
    render: (row) => <ClassTag status={row} />,
  },
  { name: 'Teacher', value: ({ teacher, owner }) => teacher ?? owner },
  { name: 'Template', value: ({ sourceName }) => sourceName, isMinor: true },
  { name: 'Cluster', value: ({ cluster }) => cluster?.name, isMinor: true },
  {
    name: 'Student VMs',
    value: ({ students }) => students.length,
    render: ({ students }) =>
      `${students.filter(({ state }) => state === 'PRESENT').length} of ${students.length}`,
    isNumeric: true,
  },
  {
    name: 'Created',
    value: ({ createdAt }) => createdAt,
    render: ({ createdAt }) => <Age at={createdAt} />,
    isMinor: true,
  },
];

import { usePageTitle, useSearchParams } from '../../components/hooks.ts';
import { QueryResult } from '../../components/query-result.tsx';
import { Table } from '../../components/table.tsx';
import { Age } from '../../components/time.tsx';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { classesTexts as texts } from '../../texts/classes.ts';
import { ClassTag } from './class.tsx';
import { NewClass } from './new-class.tsx';

const classesDocument = graphql(`
  query Classes {
    classes {
      id
      databaseId
      name
      teacher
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
  }
`);

type ClassRow = ResultOf<typeof classesDocument>['classes'][number];

/** Renders the class list, or the form for creating a class if the URL has a `new` parameter. */
export function ClassesPage() {
  usePageTitle(texts.title);
  const [query, change] = useSearchParams();
  const result = useQuery(classesDocument, {}, { kinds: ['classes'] });
  if (query['new'] && canActAs('OPERATOR')) return <NewClass onClose={() => change({ new: undefined })} />;
  return (
    <>
      <div class="heading">
        <h1>{texts.title}</h1>
        {canActAs('OPERATOR') && (
          <button type="button" class="primary" onClick={() => change({ new: 'yes' })}>
            {texts.create}
          </button>
        )}
      </div>
      <QueryResult result={result}>
        {({ classes }) => {
          const deleted = classes.filter(({ state }) => state === 'DELETED');
          const existing = classes.filter(({ state }) => state !== 'DELETED');
          return (
            <>
              {existing.length === 0 ? <p class="empty">{texts.none}</p> : <ClassTable rows={existing} />}
              {deleted.length > 0 && (
                <details>
                  <summary>{texts.deleted(deleted.length)}</summary>
                  <ClassTable rows={deleted} />
                </details>
              )}
            </>
          );
        }}
      </QueryResult>
    </>
  );
}

function ClassTable({ rows }: { rows: readonly ClassRow[] }) {
  const names = texts.columns;
  return (
    <Table
      label={texts.title}
      rows={rows}
      getKey={({ id }) => id}
      columns={[
        [names.name, ({ databaseId, name }) => <a href={`/classes/${databaseId}`}>{name}</a>],
        [names.state, ({ state }) => <ClassTag state={state} />],
        [names.teacher, ({ teacher }) => teacher],
        [names.cluster, ({ cluster }) => cluster?.name],
        [
          names.students,
          ({ students }) =>
            texts.existing(students.filter(({ state }) => state === 'PRESENT').length, students.length),
        ],
        [names.created, ({ createdAt }) => <Age at={createdAt} />],
      ]}
    />
  );
}

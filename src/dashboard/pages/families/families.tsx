import { usePageTitle } from '../../components/hooks.ts';
import { QueryResult } from '../../components/query-result.tsx';
import { Table } from '../../components/table.tsx';
import { useQuery } from '../../live/queries.ts';
import { familiesTexts as texts } from '../../texts/families.ts';
import { familiesDocument, familyRefreshOptions } from './documents.ts';

/** Lists all template families and the version that each of their channels points to. */
export function FamiliesPage() {
  usePageTitle(texts.title);
  const result = useQuery(familiesDocument, {}, familyRefreshOptions);
  return (
    <>
      <h1>{texts.title}</h1>
      <QueryResult result={result}>
        {({ families }) =>
          families.length === 0 ? (
            <p class="empty">{texts.none}</p>
          ) : (
            <Table
              label={texts.title}
              rows={families}
              getKey={({ name }) => name}
              columns={[
                [texts.columns.name, ({ name }) => <a href={`/families/${name}`}>{name}</a>],
                [
                  texts.columns.channels,
                  ({ channels }) => (
                    <div class="tags">
                      {channels.map(({ name, version }) => (
                        <span key={name} class="tag">
                          {texts.pointsTo(name, version)}
                        </span>
                      ))}
                    </div>
                  ),
                ],
              ]}
            />
          )
        }
      </QueryResult>
    </>
  );
}

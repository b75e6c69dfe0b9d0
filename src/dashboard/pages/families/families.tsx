import { Layers, Plus } from 'lucide-preact';
import { useLocation } from 'preact-iso/router';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { useSearchParams } from '../../components/hooks.ts';
import { EmptyState, PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import type { ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { withBasePath } from '../../live/urls.ts';
import { familiesTexts as texts, familyTexts } from '../../texts/families.ts';
import { familiesDocument, familyRefreshOptions } from './documents.ts';
import { canEditFamilies, FamilyEditor } from './family-editor.tsx';
import { toRulesForm } from './family-form.ts';
import { VersionTag } from './versions.tsx';

/** Lists the families, or shows the form for creating a family if the URL has a `new` parameter. */
export function FamiliesPage() {
  const { route } = useLocation();
  const [query, change] = useSearchParams();
  const result = useQuery(familiesDocument, {}, familyRefreshOptions);
  const isNew = Boolean(query['new']) && canEditFamilies();
  const create = canEditFamilies() && (
    <button type="button" class="primary" onClick={() => change({ new: 'yes' })}>
      <Plus /> {texts.create}
    </button>
  );
  return (
    <>
      {isNew ? (
        <PageHeader title={texts.create} breadcrumbs={[{ name: texts.title, href: '/families' }]} />
      ) : (
        <PageHeader title={texts.title} description={texts.description} actions={create} />
      )}
      <QueryResult result={result}>
        {({ families }) =>
          isNew ? (
            <FamilyEditor
              takenNames={families.map(({ name }) => name)}
              onSaved={(name) => route(withBasePath(`/families/${name}`))}
            />
          ) : (
            <DataTable
              label={texts.title}
              rows={families}
              columns={columns}
              getKey={({ name }) => name}
              hasFilter
              empty={
                <EmptyState
                  icon={Layers}
                  title={texts.none}
                  action={create}
                  docs="guides/versions-and-channels.md"
                />
              }
            />
          )
        }
      </QueryResult>
    </>
  );
}

const columns: readonly Column<ResultOf<typeof familiesDocument>['families'][number]>[] = [
  {
    name: texts.columns.name,
    value: ({ name }) => name,
    render: ({ name }) => <a href={`/families/${name}`}>{name}</a>,
  },
  {
    name: texts.columns.newest,
    value: ({ versions }) => versions[0]?.name,
    render: ({ versions: [newest] }) =>
      newest && (
        <div class="tags">
          {newest.name} <VersionTag version={newest} />
        </div>
      ),
  },
  {
    name: texts.columns.channels,
    render: ({ channels }) => (
      <div class="tags">
        {channels.map(({ name, version }) => (
          <span key={name} class="tag">
            {texts.pointsTo(name, version)}
          </span>
        ))}
      </div>
    ),
  },
  {
    name: texts.columns.retention,
    value: ({ rules }) => familyTexts.retention(toRulesForm(rules)),
    isMinor: true,
  },
  { name: texts.columns.versions, value: ({ versions }) => versions.length, isNumeric: true, isMinor: true },
];

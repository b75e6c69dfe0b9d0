import { Layers, Plus } from 'lucide-preact';
import { useLocation } from 'preact-iso/router';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { useSearchParams } from '../../components/hooks.ts';
import { EmptyState, PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import type { RunRow } from '../../live/fragments.ts';
import type { ResultOf } from '../../live/graphql.ts';
import { usePageQuery } from '../../live/page-query.ts';
import { withBasePath } from '../../live/urls.ts';
import { ImageAge } from './builds.tsx';
import { buildRefreshOptions, familiesDocument } from './documents.ts';
import { canEditFamilies, FamilyEditor } from './family-editor.tsx';
import { VersionTag } from './versions.tsx';
import './families.css';

/** Lists the families, or shows the form for creating a family if the URL has a `new` parameter. */
export function FamiliesPage() {
  const { route } = useLocation();
  const [query, change] = useSearchParams();
  const result = usePageQuery(familiesDocument, {}, buildRefreshOptions);
  const isNew = Boolean(query['new']) && canEditFamilies();
  const origin = query['new'] === 'image' ? 'image' : 'templates';
  const create = canEditFamilies() && (
    <div class="actions">
      <button type="button" onClick={() => change({ new: 'yes' })}>
        New family
      </button>
      <button type="button" class="primary" onClick={() => change({ new: 'image' })}>
        <Plus /> Add cloud image
      </button>
    </div>
  );
  return (
    <>
      {isNew ? (
        <PageHeader
          title={origin === 'image' ? 'Add cloud image' : 'New family'}
          breadcrumbs={[{ name: 'Families', href: '/families' }]}
        />
      ) : (
        <PageHeader
          title="Families"
          description="A family groups the versions of a template, so that clients can clone by name instead of by VMID."
          actions={create}
        />
      )}
      <QueryResult result={result}>
        {({ families }) =>
          isNew ? (
            <FamilyEditor
              key={origin}
              origin={origin}
              takenNames={families.map(({ name }) => name)}
              onSaved={(name) => route(withBasePath(`/families/${name}`))}
            />
          ) : (
            <DataTable
              label="Families"
              rows={families}
              columns={
                families.some(({ source }) => source) ? columns.toSpliced(3, 0, ...sourceColumns) : columns
              }
              getKey={({ name }) => name}
              hasFilter
              empty={
                <EmptyState
                  icon={Layers}
                  title="No families yet"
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

type FamilyRow = ResultOf<typeof familiesDocument>['families'][number];

const sourceColumns: readonly Column<FamilyRow>[] = [
  {
    name: 'Source',
    value: ({ source }) => source?.image,
    render: ({ source }) =>
      source && (
        <div class="tags">
          {/* The host is enough to recognize a URL, which would not fit. */}
          {URL.parse(source.image)?.host ?? source.image}
          {source.lastRun && <CheckTag run={source.lastRun} />}
        </div>
      ),
  },
  {
    name: 'Image published',
    value: ({ source }) => source?.publishedAt,
    render: ({ source }) => source?.publishedAt && <ImageAge source={source} />,
  },
];

const checkLabels = { active: 'Checking', failed: 'Check failed' };

const buildLabels = { active: 'Building', failed: 'Build failed' };

/** Marks a source whose last check is unfinished or has failed. */
function CheckTag({ run: { outcome, stepsTotal } }: { run: Pick<RunRow, 'outcome' | 'stepsTotal'> }) {
  const labels = stepsTotal === 0 ? checkLabels : buildLabels;
  if (outcome === null) return <span class="tag busy">{labels.active}</span>;
  return outcome === 'FAILED' ? <span class="tag bad">{labels.failed}</span> : null;
}

const columns: readonly Column<FamilyRow>[] = [
  {
    name: 'Family',
    value: ({ name }) => name,
    render: ({ name }) => (
      <a class="family-name" href={`/families/${name}`}>
        {name}
      </a>
    ),
  },
  {
    name: 'Newest version',
    value: ({ versions }) => versions[0]?.name,
    render: ({ versions: [newest] }) =>
      newest && (
        <div class="tags">
          {newest.name} <VersionTag version={newest} />
        </div>
      ),
  },
  {
    name: 'Channels',
    render: ({ channels }) => (
      <div class="tags">
        {channels.map(({ name, version }) => (
          <span key={name} class="tag">
            {`${name}: ${version ?? 'none yet'}`}
          </span>
        ))}
      </div>
    ),
  },
  { name: 'Versions', value: ({ versions }) => versions.length, isNumeric: true, isMinor: true },
];

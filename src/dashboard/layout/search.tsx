import { Search } from 'lucide-preact';
import { useLocation } from 'preact-iso/router';
import { useRef, useState } from 'preact/hooks';
import { whereAnyName } from '../../domain/name-search.ts';
import { Sheet } from '../components/sheet.tsx';
import { graphql, type ResultOf } from '../live/graphql.ts';
import { useAllPages, useQuery } from '../live/queries.ts';
import { canOpen } from '../live/session.ts';
import { withBasePath } from '../live/urls.ts';
import { nameRun } from '../texts/states.ts';
import { listPages } from './pages.ts';

const searchDocument = graphql(`
  query Find($named: TemplateWhere!, $number: Int!, $id: ID!) {
    templates(
      first: 8
      orderBy: [{ field: NAME, direction: ASC }]
      where: {
        cluster: { OR: [{ configured: { eq: true } }, { lastScanAt: { isNull: false } }] }
        isReplica: { eq: false }
        isClassTemplate: { eq: false }
        OR: [$named, { vmid: { eq: $number } }]
      }
    ) {
      nodes {
        name
        versionedName
        vmid
        clusterId
      }
    }
    replicationRun(id: $id) {
      databaseId
      title
      kind
      family
      stepsTotal
      clusterId
    }
  }
`);

/** Selects the items that are loaded once and searched in the browser. */
const indexDocument = graphql(`
  query SearchIndex {
    clusters {
      clusterId
      name
    }
    families {
      name
    }
  }
`);

const classesDocument = graphql(`
  query SearchClasses($after: String) {
    page: classes(first: 25, after: $after) {
      nodes {
        databaseId
        name
        students {
          name
          assignedTo
          vmid
        }
      }
      pageInfo {
        hasNextPage
        endCursor
      }
    }
  }
`);

interface SearchResult {
  readonly path: string;
  readonly name: string;
  readonly versionedName?: string;
  readonly detail?: string;
  /** The item's ID. A search term must match the whole ID. */
  readonly id?: string | number | null;
}

/** Renders the global search dialog, which finds items by partial name, VMID or database ID. */
export function SearchDialog({ onClose }: { onClose: () => void }) {
  const { route } = useLocation();
  const [input, setInput] = useState('');
  const text = input.trim();
  const index = useQuery(indexDocument, {}, { kinds: [] }).data;
  const classes = useAllPages(classesDocument, []).data ?? [];
  const number = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  const named = whereAnyName({ contains: text });
  const { data } = useQuery(searchDocument, { named, number, id: String(number) }, { kinds: [] });
  /** The previous search results, which stay visible while the next query loads. */
  const lastData = useRef(data);
  lastData.current = data ?? lastData.current;
  const matchesText = ({ name, versionedName = '' }: SearchResult) =>
    `${name} ${versionedName}`.toLowerCase().includes(text.toLowerCase());
  const candidates: SearchResult[] = [
    ...listPages(),
    ...(lastData.current && text ? toSearchResults(lastData.current) : []),
    ...(index && text ? listIndexedItems(index, classes) : []),
  ];
  const results = candidates.filter(
    (result) => canOpen(result.path) && (matchesText(result) || result.id?.toString() === text),
  );
  const goToFirst = (event: SubmitEvent) => {
    event.preventDefault();
    const [first] = results;
    if (!first) return;
    onClose();
    route(withBasePath(first.path));
  };
  return (
    <Sheet title="Search" layout="palette" onClose={onClose}>
      <form onSubmit={goToFirst} onKeyDown={moveResultFocus}>
        <label>
          <Search />
          <input
            aria-label="Name, VMID or run ID"
            placeholder="Name, VMID or run ID"
            type="search"
            autocomplete="off"
            value={input}
            onInput={({ currentTarget }) => setInput(currentTarget.value)}
          />
        </label>
        <ul class="results">
          {results.slice(0, 20).map(({ path, name, detail }) => (
            <li key={`${path} ${name} ${detail}`}>
              <a href={path} onClick={onClose}>
                {name} <small>{detail}</small>
              </a>
            </li>
          ))}
        </ul>
        {results.length === 0 && <p role="status">No results.</p>}
      </form>
    </Sheet>
  );
}

function toSearchResults({ templates, replicationRun }: ResultOf<typeof searchDocument>): SearchResult[] {
  return [
    ...templates.nodes.map(({ name, versionedName, vmid, clusterId }) => ({
      path: `/templates/${encodeURIComponent(clusterId ?? '')}/${vmid}`,
      name,
      versionedName,
      id: vmid,
      detail: `template ${vmid}, ${clusterId}`,
    })),
    ...(replicationRun ? [replicationRun] : []).map((run) => ({
      path: `/runs/${run.databaseId}`,
      name: nameRun(run),
      id: run.databaseId,
      detail: `run ${run.databaseId}, ${run.clusterId}`,
    })),
  ];
}

function listIndexedItems(
  { clusters, families }: ResultOf<typeof indexDocument>,
  classes: ResultOf<typeof classesDocument>['page']['nodes'],
): SearchResult[] {
  return [
    ...clusters.map(({ clusterId, name }) => ({
      path: `/clusters/${encodeURIComponent(clusterId)}`,
      name,
      id: clusterId,
      detail: 'cluster',
    })),
    ...families.map(({ name }) => ({
      path: `/families/${encodeURIComponent(name)}`,
      name,
      detail: 'family',
    })),
    ...classes.map(({ databaseId: id, name }) => ({ path: `/classes/${id}`, name, id, detail: 'class' })),
    ...classes.flatMap(({ databaseId, name: className, students }) =>
      students.map(({ name, assignedTo, vmid }) => ({
        path: `/classes/${databaseId}`,
        name: [assignedTo, name].filter(Boolean).join(' · '),
        id: vmid,
        detail: vmid === null ? `student in ${className}` : `VM ${vmid} in class ${className}`,
      })),
    ),
  ];
}

const arrows: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

/** Handles arrow keys by moving focus between the search field and the results. */
function moveResultFocus(event: KeyboardEvent): void {
  const step = arrows[event.key];
  if (!step || !(event.currentTarget instanceof Element)) return;
  event.preventDefault();
  const elements = [...event.currentTarget.querySelectorAll<HTMLElement>('input, a')];
  elements[elements.findIndex((element) => element === document.activeElement) + step]?.focus();
}

import { useLocation } from 'preact-iso/router';
import { useRef, useState } from 'preact/hooks';
import { Sheet } from '../components/sheet.tsx';
import { graphql, type ResultOf } from '../live/graphql.ts';
import { useQuery } from '../live/queries.ts';
import { searchTexts as texts } from '../texts/layout.ts';
import { runKindLabels } from '../texts/states.ts';
import { pages } from './pages.ts';

const searchDocument = graphql(`
  query Find($text: String!, $number: Int!) {
    templates(
      first: 8
      orderBy: [{ field: NAME, direction: ASC }]
      where: {
        isReplica: { eq: false }
        isClassTemplate: { eq: false }
        OR: [{ name: { contains: $text } }, { vmid: { eq: $number } }]
      }
    ) {
      nodes {
        name
        vmid
        clusterId
      }
    }
    clusters {
      clusterId
      name
    }
    classes {
      databaseId
      name
    }
    replicationRun(databaseId: $number) {
      databaseId
      kind
      clusterId
    }
  }
`);

/** Something that can be gone to. */
interface SearchResult {
  readonly path: string;
  readonly name: string;
  readonly what?: string;
}

/** Finds pages, templates, clusters, classes and runs by a part of their name or by their number. */
export function SearchDialog({ onClose }: { onClose: () => void }) {
  const { route } = useLocation();
  const [text, setText] = useState('');
  const number = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  const { data } = useQuery(searchDocument, { text, number }, { kinds: [] });
  /** What was found last, while the next is asked for. */
  const found = useRef(data);
  found.current = data ?? found.current;
  const isAsked = ({ name }: { readonly name: string }) => name.toLowerCase().includes(text.toLowerCase());
  const goals: SearchResult[] = [...pages, ...(found.current && text ? toSearchResults(found.current) : [])];
  const shown = goals.filter((goal) => isAsked(goal) || (number > 0 && goal.path.endsWith(`/${number}`)));
  const goToFirst = (event: SubmitEvent) => {
    event.preventDefault();
    const [first] = shown;
    if (!first) return;
    onClose();
    route(first.path);
  };
  return (
    <Sheet title={texts.title} onClose={onClose}>
      <form onSubmit={goToFirst} onKeyDown={moveResultFocus}>
        <label class="field">
          {texts.label}
          <input
            type="search"
            autocomplete="off"
            value={text}
            onInput={({ currentTarget }) => setText(currentTarget.value.trim())}
          />
        </label>
        <ul class="lines goals">
          {shown.slice(0, 20).map(({ path, name, what }) => (
            <li key={path}>
              <a href={path} onClick={onClose}>
                {name} <small>{what}</small>
              </a>
            </li>
          ))}
        </ul>
        {shown.length === 0 && <p role="status">{texts.nothing}</p>}
      </form>
    </Sheet>
  );
}

function toSearchResults({
  templates,
  clusters,
  classes,
  replicationRun,
}: ResultOf<typeof searchDocument>): SearchResult[] {
  return [
    ...templates.nodes.map(({ name, vmid, clusterId }) => ({
      path: `/templates/${encodeURIComponent(clusterId ?? '')}/${vmid}`,
      name,
      what: texts.template(vmid, clusterId),
    })),
    ...clusters.map(({ clusterId, name }) => ({
      path: `/clusters/${encodeURIComponent(clusterId)}`,
      name,
      what: texts.cluster,
    })),
    ...classes.map(({ databaseId, name }) => ({ path: `/classes/${databaseId}`, name, what: texts.class })),
    ...(replicationRun ? [replicationRun] : []).map(({ databaseId, kind, clusterId }) => ({
      path: `/runs/${databaseId}`,
      name: runKindLabels[kind],
      what: texts.run(databaseId, clusterId),
    })),
  ];
}

const arrows: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

/** Arrows lead from the field to what was found, and back. */
function moveResultFocus(event: KeyboardEvent): void {
  const step = arrows[event.key];
  if (!step || !(event.currentTarget instanceof Element)) return;
  event.preventDefault();
  const places = [...event.currentTarget.querySelectorAll<HTMLElement>('input, a')];
  places[places.findIndex((place) => place === document.activeElement) + step]?.focus();
}

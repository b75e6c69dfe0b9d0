import { useState } from 'preact/hooks';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { EmptyState } from '../../components/page.tsx';
import { Age } from '../../components/time.tsx';
import { sumCoverage } from '../../live/coverage.ts';
import type { Placement } from '../../live/fragments.ts';
import { canActEverywhereAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { familyTexts as texts, versionStateLabels } from '../../texts/families.ts';
import { getTemplatePath } from '../templates/template-tag.tsx';
import { ProvenanceSheet } from './builds.tsx';
import type { Family, Version } from './documents.ts';
import type { FamilyAction } from './family-sheet.tsx';

interface VersionTableProps {
  readonly family: Family;
  start(action: FamilyAction): void;
}

export function VersionTable({ family: { versions, channels, source }, start }: VersionTableProps) {
  const names = texts.versionColumns;
  const clusterNames = useClusterNames();
  const [inspected, setInspected] = useState<Version>();
  const columns: Column<Version>[] = [
    // The server orders versions by the rules of the family, newest first.
    { name: names.name, value: (version) => -versions.indexOf(version), render: ({ name }) => name },
    {
      name: names.state,
      value: ({ state }) => state,
      render: (version) => <VersionState version={version} />,
    },
    {
      name: names.channels,
      render: ({ name }) => <Channels channels={channels.filter(({ version }) => version === name)} />,
    },
    { name: names.coverage, render: describeCoverage, isMinor: true },
    {
      name: names.originals,
      isMinor: true,
      render: ({ originals }) => (
        <div class="tags">
          {originals.map((original) => (
            <a key={original.id} href={getTemplatePath(original)}>
              {texts.original(original.vmid, clusterNames[original.clusterId ?? ''] ?? original.clusterId)}
            </a>
          ))}
        </div>
      ),
    },
    {
      name: names.firstSeen,
      value: ({ firstSeenAt }) => firstSeenAt,
      render: ({ firstSeenAt }) => <Age at={firstSeenAt} />,
      isMinor: true,
    },
  ];
  if (versions.some(({ provenance }) => provenance))
    columns.push({
      name: names.image,
      render: (version) =>
        version.provenance && (
          <button type="button" class="plain show-provenance" onClick={() => setInspected(version)}>
            {texts.provenance}
          </button>
        ),
    });
  if (canActEverywhereAs('OPERATOR'))
    columns.push({
      name: names.actions,
      isActions: true,
      render: (version) => <VersionButtons version={version} start={start} />,
    });
  return (
    <>
      {inspected?.provenance && (
        <ProvenanceSheet
          version={inspected.name}
          provenance={inspected.provenance}
          onClose={() => setInspected(undefined)}
        />
      )}
      <DataTable
        label={texts.versions}
        rows={versions}
        columns={columns}
        getKey={({ name }) => name}
        empty={<NoVersions source={source} />}
      />
    </>
  );
}

function NoVersions({ source }: Pick<Family, 'source'>) {
  if (source) return <EmptyState title={texts.noBuiltVersions} />;
  const browse = (
    <a class="button" href="/templates">
      {texts.browse}
    </a>
  );
  return <EmptyState title={texts.noVersions} action={browse} docs="guides/versions-and-channels.md" />;
}

function VersionState({ version }: { version: Version }) {
  const { revokedReason, clones, blockers } = version;
  return (
    <>
      <VersionTag version={version} /> {revokedReason}
      {blockers.length > 0 && (
        <details>
          <summary>{texts.blockers(blockers.length)}</summary>
          {blockers.map(texts.blocker).map((text) => (
            <p key={text}>{text}</p>
          ))}
        </details>
      )}
      {clones.length > 0 && (
        <details>
          <summary>{texts.clones(clones.length)}</summary>
          {clones.map(({ vmid, name, node }) => texts.clone(vmid, name, node)).join(', ')}
        </details>
      )}
    </>
  );
}

function Channels({ channels }: Pick<Family, 'channels'>) {
  return (
    <div class="tags">
      {channels.map(({ name }) => (
        <span key={name} class="tag">
          {name}
        </span>
      ))}
    </div>
  );
}

/** Formats how many of a version's required copies can be cloned. Returns null if no copies are required. */
export function describeCoverage({ originals }: Version): string | null {
  const { cloneable, required } = sumCoverage(originals.flatMap(({ placements }) => placements));
  return required === 0 ? null : texts.covered(cloneable, required);
}

interface VersionButtonsProps {
  readonly version: Version;
  start(action: FamilyAction): void;
}

function VersionButtons({ version: { name, state }, start }: VersionButtonsProps) {
  if (state === 'REVOKED')
    return canActEverywhereAs('ADMIN') ? (
      <button type="button" onClick={() => start({ kind: 'unrevoke', subject: name })}>
        {texts.unrevoke}
      </button>
    ) : null;
  return (
    <div class="actions">
      {state !== 'GONE' && (
        <button type="button" onClick={() => start({ kind: 'promote', subject: name })}>
          {texts.promote}
        </button>
      )}
      <button type="button" class="danger" onClick={() => start({ kind: 'revoke', subject: name })}>
        {texts.revoke}
      </button>
    </div>
  );
}

interface VersionProgress extends Pick<Version, 'state'> {
  readonly originals: readonly { readonly placements: readonly Pick<Placement, 'status'>[] }[];
}

export function VersionTag({ version: { state, originals } }: { version: VersionProgress }) {
  // A version is also REPLICATING while it waits for the next run.
  const isCopying = originals.some(({ placements }) =>
    placements.some(({ status }) => status === 'IN_PROGRESS'),
  );
  const [label, variant] = versionStateLabels[state === 'REPLICATING' && !isCopying ? 'PENDING' : state];
  return <span class={`tag ${variant}`}>{label}</span>;
}

import { useState } from 'preact/hooks';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { EmptyState } from '../../components/page.tsx';
import { StateTag } from '../../components/state-tag.tsx';
import { createAgeColumn } from '../../components/time.tsx';
import { formatCoverage, sumCoverage } from '../../live/coverage.ts';
import type { Placement } from '../../live/fragments.ts';
import { canActEverywhereAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { pluralize } from '../../texts/format.ts';
import { getTemplatePath } from '../templates/template-tag.tsx';
import { ProvenanceSheet } from './builds.tsx';
import type { Family, Version } from './documents.ts';
import type { FamilyAction } from './family-sheet.tsx';

interface VersionTableProps {
  readonly family: Family;
  start(action: FamilyAction): void;
}

export function VersionTable({ family: { versions, channels, source }, start }: VersionTableProps) {
  const clusterNames = useClusterNames();
  const [inspected, setInspected] = useState<Version>();
  const columns: Column<Version>[] = [
    // The server orders versions by the rules of the family, newest first.
    { name: 'Version', value: (version) => -versions.indexOf(version), render: ({ name }) => name },
    {
      name: 'State',
      value: ({ state }) => state,
      render: (version) => <VersionState version={version} />,
    },
    {
      name: 'Channels',
      render: ({ name }) => <Channels channels={channels.filter(({ version }) => version === name)} />,
    },
    { name: 'Coverage', render: describeCoverage, isMinor: true },
    {
      name: 'Originals',
      isMinor: true,
      render: ({ originals }) => (
        <div class="tags">
          {originals.map((original) => (
            <a key={original.id} href={getTemplatePath(original)}>
              {`${original.vmid} in ${clusterNames[original.clusterId ?? ''] ?? original.clusterId}`}
            </a>
          ))}
        </div>
      ),
    },
    { ...createAgeColumn('First seen', 'firstSeenAt'), isMinor: true },
  ];
  if (versions.some(({ provenance }) => provenance))
    columns.push({
      name: 'Image',
      render: (version) =>
        version.provenance && (
          <button type="button" class="plain show-provenance" onClick={() => setInspected(version)}>
            Provenance
          </button>
        ),
    });
  if (canActEverywhereAs('OPERATOR'))
    columns.push({
      name: 'Actions',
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
        label="Versions"
        rows={versions}
        columns={columns}
        getKey={({ name }) => name}
        empty={<NoVersions source={source} />}
      />
    </>
  );
}

function NoVersions({ source }: Pick<Family, 'source'>) {
  if (source) return <EmptyState title="No version has been built yet" />;
  const browse = (
    <a class="button" href="/templates">
      Browse templates
    </a>
  );
  return (
    <EmptyState
      title="No original templates match this family yet"
      action={browse}
      docs="guides/versions-and-channels.md"
    />
  );
}

const describeBlocker = ({ clusterId, node, reason }: Version['blockers'][number]) =>
  `${node === null ? clusterId : `${node} in ${clusterId}`}: ${reason}`;

function VersionState({ version }: { version: Version }) {
  const { revokedReason, clones, blockers } = version;
  return (
    <div class="version-state">
      <VersionTag version={version} />
      {revokedReason && <small>{revokedReason}</small>}
      {blockers.length > 0 && (
        <details>
          <summary>Waiting for {pluralize(blockers.length, 'target')}</summary>
          {blockers.map(describeBlocker).map((text) => (
            <p key={text}>{text}</p>
          ))}
        </details>
      )}
      {clones.length > 0 && (
        <details>
          <summary>Clones ({clones.length})</summary>
          {clones.map(({ vmid, name, node }) => `${name} (${vmid} on ${node})`).join(', ')}
        </details>
      )}
    </div>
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
  const coverage = sumCoverage(originals.flatMap(({ placements }) => placements));
  return coverage.required + coverage.unknown === 0 ? null : formatCoverage(coverage);
}

interface VersionButtonsProps {
  readonly version: Version;
  start(action: FamilyAction): void;
}

function VersionButtons({ version: { name, state }, start }: VersionButtonsProps) {
  if (state === 'REVOKED')
    return canActEverywhereAs('ADMIN') ? (
      <button type="button" onClick={() => start({ kind: 'unrevoke', subject: name })}>
        Undo revocation
      </button>
    ) : null;
  return (
    <div class="actions">
      {state !== 'GONE' && (
        <button type="button" onClick={() => start({ kind: 'promote', subject: name })}>
          Promote
        </button>
      )}
      <button type="button" class="danger" onClick={() => start({ kind: 'revoke', subject: name })}>
        Revoke
      </button>
    </div>
  );
}

interface VersionProgress extends Pick<Version, 'state'> {
  readonly originals: readonly {
    readonly placements: readonly Pick<Placement, 'status' | 'cloneable' | 'required'>[];
  }[];
}

export function VersionTag({ version: { state, originals } }: { version: VersionProgress }) {
  const placements = originals.flatMap((original) => original.placements);
  const { cloneable, required } = sumCoverage(placements);
  // A version becomes READY without the nodes that are offline or blocked.
  if (state === 'READY' && cloneable < required) return <span class="tag warn">Partly ready</span>;
  // A version is also REPLICATING while it waits for the next run.
  const isCopying = placements.some(({ status }) => status === 'IN_PROGRESS');
  return <StateTag state={state === 'REPLICATING' && !isCopying ? 'PENDING' : state} />;
}

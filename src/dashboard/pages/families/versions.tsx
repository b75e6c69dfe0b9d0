import { useState } from 'preact/hooks';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { Menu } from '../../components/menu.tsx';
import { EmptyState } from '../../components/page.tsx';
import { StateTag } from '../../components/state-tag.tsx';
import { Age } from '../../components/time.tsx';
import type { Placement } from '../../live/fragments.ts';
import { canActEverywhereAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { pluralize } from '../../texts/format.ts';
import { getTemplatePath } from '../templates/template-tag.tsx';
import { BuildState, ProvenanceSheet, RunLink } from './builds.tsx';
import type { Family, Version } from './documents.ts';
import type { FamilyAction } from './family-sheet.tsx';
import { canRollBack, listVersionRows, type VersionRow } from './version-rows.ts';

interface VersionTableProps {
  readonly family: Family;
  start(action: FamilyAction): void;
}

/** Lists a family's versions with their channels, and the builds that are running or have failed. */
export function VersionTable({ family, start }: VersionTableProps) {
  const { versions, builds, channels, source } = family;
  const clusterNames = useClusterNames();
  const [inspected, setInspected] = useState<Version>();
  const columns: Column<VersionRow>[] = [
    { name: 'Version', render: ({ version, build }) => version?.name ?? build?.version },
    {
      name: 'State',
      render: (row) =>
        row.version ? <VersionState version={row.version} /> : <BuildState build={row.build} />,
    },
    {
      name: 'Channels',
      render: ({ version }) => version && <Channels channels={listChannels(channels, version)} />,
    },
    {
      name: 'Originals',
      isMinor: true,
      render: ({ version }) => (
        <div class="tags">
          {version?.originals.map((original) => (
            <a key={original.id} href={getTemplatePath(original)}>
              {`${original.vmid} in ${clusterNames[original.clusterId ?? ''] ?? original.clusterId}`}
            </a>
          ))}
        </div>
      ),
    },
    {
      name: 'Added',
      isMinor: true,
      render: (row) => <Age at={row.version ? row.version.firstSeenAt : row.build.startedAt} />,
    },
  ];
  if (builds.length > 0 || versions.some(({ provenance }) => provenance))
    columns.push({
      name: 'Build',
      render: ({ version, build }) =>
        version?.provenance ? (
          <button type="button" class="plain show-provenance" onClick={() => setInspected(version)}>
            Provenance
          </button>
        ) : (
          build && <RunLink runId={build.runId} />
        ),
    });
  if (canActEverywhereAs('OPERATOR'))
    columns.push({
      name: 'Actions',
      isActions: true,
      render: ({ version }) => version && <VersionButtons family={family} version={version} start={start} />,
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
        rows={listVersionRows(versions, builds)}
        columns={columns}
        getKey={({ version, build }) => version?.name ?? `${build?.version} ${build?.startedAt}`}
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

function listChannels(channels: Family['channels'], { name }: Version): Family['channels'] {
  return channels.filter(({ version }) => version === name);
}

function Channels({ channels }: Pick<Family, 'channels'>) {
  return (
    <div class="tags">
      {channels.map(({ name, alias }) => (
        <span key={name}>
          <span class="tag">{name}</span> {alias !== null && <code title="Name to clone">{alias}</code>}
        </span>
      ))}
    </div>
  );
}

function VersionButtons({ family, version, start }: VersionTableProps & { version: Version }) {
  const { name, state } = version;
  const renderButton = (label: string, action: FamilyAction) => (
    <button
      key={label}
      type="button"
      class={action.kind === 'revoke' ? 'danger' : undefined}
      onClick={() => start(action)}
    >
      {label}
    </button>
  );
  const channels = listChannels(family.channels, version);
  const removals = channels.map(
    ({ name: subject }) =>
      subject !== 'latest' && {
        label: `Remove channel ${subject}`,
        isDestructive: true,
        select: () => start({ kind: 'removeChannel', subject }),
      },
  );
  return (
    <div class="actions">
      {channels
        .filter((channel) => canRollBack(family, channel))
        .map(({ name: subject }) => renderButton(`Roll back ${subject}`, { kind: 'rollback', subject }))}
      {state !== 'REVOKED' && state !== 'GONE' && renderButton('Promote', { kind: 'promote', subject: name })}
      {state !== 'REVOKED' && renderButton('Revoke', { kind: 'revoke', subject: name })}
      {state === 'REVOKED' &&
        canActEverywhereAs('ADMIN') &&
        renderButton('Undo revocation', { kind: 'unrevoke', subject: name })}
      <Menu label={`More actions for ${name}`} items={removals} />
    </div>
  );
}

interface VersionProgress extends Pick<Version, 'state'> {
  readonly originals: readonly {
    readonly placements: readonly Pick<Placement, 'status' | 'cloneable' | 'required'>[];
  }[];
}

/** The placement statuses in which a node's copy is only temporarily absent, or its state is unknown. */
const patientStatuses: ReadonlySet<Placement['status']> = new Set(['WAITING', 'IN_PROGRESS', 'UNKNOWN']);

export function VersionTag({ version: { state, originals } }: { version: VersionProgress }) {
  const placements = originals.flatMap((original) => original.placements);
  const isLacking = placements.some(
    ({ required, cloneable, status }) => required && !cloneable && !patientStatuses.has(status),
  );
  // A version becomes READY without the nodes that are offline or blocked.
  if (state === 'READY' && isLacking) return <span class="tag warn">Partly ready</span>;
  // A version is also REPLICATING while it waits for the next run.
  const isCopying = placements.some(({ status }) => status === 'IN_PROGRESS');
  return <StateTag state={state === 'REPLICATING' && !isCopying ? 'PENDING' : state} />;
}

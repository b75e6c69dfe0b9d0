import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { bindForm, CheckField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { usePageTitle } from '../../components/hooks.ts';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { Table } from '../../components/table.tsx';
import { Age } from '../../components/time.tsx';
import { send } from '../../live/client.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { familyTexts as texts, versionStateLabels } from '../../texts/families.ts';
import { isCovered, isRequired } from '../templates/filter.ts';
import {
  familyDocument,
  familyRefreshOptions,
  promoteDocument,
  removeChannelDocument,
  revokeDocument,
  rollbackDocument,
  unrevokeDocument,
  type Channel,
  type Family,
  type FamilyForm,
  type Version,
} from './documents.ts';
import { TemplateResolver } from './resolver.tsx';

/** Name of the channel that the server updates automatically. */
const latest = 'latest';

/** Shows the channels, versions and channel history of a family. */
export function FamilyPage() {
  const name = useRoute().params['name'] ?? '';
  usePageTitle(name);
  const result = useQuery(familyDocument, { name }, familyRefreshOptions);
  const [action, setAction] = useState<FamilyAction>();
  const close = () => {
    setAction(undefined);
    void result.refetch();
  };
  return (
    <QueryResult result={result}>
      {({ family }) =>
        family ? (
          <>
            <h1>{family.name}</h1>
            {family.warnings.map((warning) => (
              <p key={warning} class="notice warn">
                {warning}
              </p>
            ))}
            <h2>{texts.channels}</h2>
            <ChannelTable channels={family.channels} start={setAction} />
            <h2>{texts.versions}</h2>
            {family.versions.length === 0 ? (
              <p>{texts.noVersions}</p>
            ) : (
              <VersionTable family={family} start={setAction} />
            )}
            <TemplateResolver family={family} />
            {family.moves.length > 0 && <Moves moves={family.moves} />}
            {action && <FamilySheet family={family} action={action} onClose={close} />}
          </>
        ) : (
          <NotFound text={texts.missing} />
        )
      }
    </QueryResult>
  );
}

interface ChannelTableProps {
  readonly channels: readonly Channel[];
  start(action: FamilyAction): void;
}

function ChannelTable({ channels, start }: ChannelTableProps) {
  const names = texts.channelColumns;
  return (
    <Table
      label={texts.channels}
      rows={channels}
      getKey={({ name }) => name}
      columns={[
        [names.name, ({ name }) => name],
        [names.version, ({ version }) => version ?? texts.noVersion],
        [names.moved, ({ movedAt }) => <Age at={movedAt} />],
        ...(canActAs('OPERATOR')
          ? ([
              [
                names.actions,
                ({ name }: Channel) =>
                  name !== latest && (
                    <div class="actions">
                      {' '}
                      <button type="button" onClick={() => start({ kind: 'rollback', subject: name })}>
                        {texts.rollback}
                      </button>
                      <button
                        type="button"
                        class="danger"
                        onClick={() => start({ kind: 'removeChannel', subject: name })}
                      >
                        {texts.removeChannel}
                      </button>
                    </div>
                  ),
              ],
            ] as const)
          : []),
      ]}
    />
  );
}

function Moves({ moves }: Pick<Family, 'moves'>) {
  const names = texts.moveColumns;
  return (
    <details>
      <summary>{texts.moves}</summary>
      <Table
        label={texts.moves}
        rows={moves}
        getKey={({ at, channel, toVersion }) => `${at} ${channel} ${toVersion}`}
        columns={[
          [names.channel, ({ channel }) => channel],
          [names.change, ({ fromVersion, toVersion }) => texts.moved(fromVersion, toVersion)],
          [names.at, ({ at }) => <Age at={at} />],
          [names.actor, ({ actor }) => actor ?? texts.automatic],
          [names.reason, ({ reason }) => reason],
        ]}
      />
    </details>
  );
}

interface VersionTableProps {
  readonly family: Family;
  start(action: FamilyAction): void;
}

function VersionTable({ family: { versions, channels }, start }: VersionTableProps) {
  const names = texts.versionColumns;
  return (
    <Table
      label={texts.versions}
      rows={versions}
      getKey={({ name }) => name}
      columns={[
        [names.name, ({ name }) => name],
        [names.state, (version) => <VersionState version={version} />],
        [
          names.channels,
          ({ name }) => {
            const group = channels.filter(({ version }) => version === name);
            return group.length > 0 && <Channels channels={group} />;
          },
        ],
        [names.coverage, describeCoverage],
        [names.originals, ({ originals }) => <Originals originals={originals} />],
        [names.firstSeen, ({ firstSeenAt }) => <Age at={firstSeenAt} />],
        ...(canActAs('OPERATOR')
          ? ([
              [names.actions, (version: Version) => <VersionButtons version={version} start={start} />],
            ] as const)
          : []),
      ]}
    />
  );
}

function VersionState({ version: { state, revokedReason, clones, blockers } }: { version: Version }) {
  const [label, variant] = versionStateLabels[state];
  return (
    <>
      <span class={`tag ${variant}`}>{label}</span> {revokedReason}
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
        <span key={name} class="tag good">
          {name}
        </span>
      ))}
    </div>
  );
}

/** Formats how many of a version's required copies exist. Returns null if no copies are required. */
function describeCoverage({ originals }: Version): string | null {
  const required = originals.flatMap(({ placements }) => placements.filter(isRequired));
  return required.length === 0 ? null : texts.covered(required.filter(isCovered).length, required.length);
}

function Originals({ originals }: Pick<Version, 'originals'>) {
  return (
    <div class="tags">
      {originals.map(({ id, vmid, clusterId }) => (
        <a key={id} href={`/templates/${encodeURIComponent(clusterId ?? '')}/${vmid}`}>
          {texts.original(vmid, clusterId)}
        </a>
      ))}
    </div>
  );
}

interface VersionButtonsProps {
  readonly version: Version;
  start(action: FamilyAction): void;
}

function VersionButtons({ version: { name, state }, start }: VersionButtonsProps) {
  if (state === 'REVOKED')
    return canActAs('ADMIN') ? (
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

/** An action on a family. `subject` is the name of the affected channel or version. */
export interface FamilyAction {
  readonly kind: 'promote' | 'rollback' | 'removeChannel' | 'revoke' | 'unrevoke';
  readonly subject: string;
}

interface FamilySheetProps {
  readonly family: Family;
  readonly action: FamilyAction;
  onClose(): void;
}

/** Shows the dialog for changing a channel or a revocation. */
function FamilySheet({ family, action: { kind, subject }, onClose }: FamilySheetProps) {
  const [form, setForm] = useState<FamilyForm>({ channel: 'stable', reason: '', force: false });
  const bind = bindForm(form, setForm, texts.fields);
  const isReady = family.versions.find(({ name }) => name === subject)?.state === 'READY';
  const submit = async () => {
    const baseInput = { family: family.name, reason: form.reason.trim() };
    return (await request({ kind, subject }, form, baseInput)).result.userErrors;
  };
  return (
    <FormSheet
      title={texts.titles[kind](subject)}
      start={texts[kind]}
      isDestructive={kind === 'revoke' || kind === 'removeChannel'}
      action={submit}
      onClose={onClose}
    >
      {kind !== 'promote' && <p>{texts[`${kind}Hint`]}</p>}
      {kind === 'promote' && (
        <TextField
          {...bind('channel')}
          isRequired
          choices={family.channels.map(({ name }) => name).filter((name) => name !== 'latest')}
        />
      )}
      {kind !== 'unrevoke' && <TextField {...bind('reason')} isRequired={kind === 'revoke'} />}
      {kind === 'promote' && !isReady && <CheckField {...bind('force')} />}
    </FormSheet>
  );
}

function request(
  { kind, subject }: FamilyAction,
  { channel, force }: FamilyForm,
  baseInput: { readonly family: string; readonly reason: string },
) {
  if (kind === 'revoke') return send(revokeDocument, { input: { ...baseInput, version: subject } });
  if (kind === 'unrevoke')
    return send(unrevokeDocument, { input: { family: baseInput.family, version: subject } });
  if (kind === 'removeChannel')
    return send(removeChannelDocument, { input: { ...baseInput, channel: subject } });
  if (kind === 'rollback') return send(rollbackDocument, { input: { ...baseInput, channel: subject } });
  return send(promoteDocument, { input: { ...baseInput, version: subject, channel: channel.trim(), force } });
}

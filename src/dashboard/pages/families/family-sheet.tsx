import { useState } from 'preact/hooks';
import { attempt } from '../../actions/attempt.ts';
import { PreviewFeedback } from '../../actions/feedback.tsx';
import { bindForm, CheckField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { usePreview } from '../../actions/use-preview.ts';
import { mutate } from '../../live/client.ts';
import { combineOutcomes, hasFailed, isStale, toWarnings, type Outcome } from '../../live/outcome.ts';
import {
  promoteDocument,
  removeChannelDocument,
  revokeDocument,
  rollbackDocument,
  unrevokeDocument,
  type Family,
  type FamilyForm,
} from './documents.ts';
import { previewRetreat, type ChannelRollback } from './retreat-preview.ts';
import { usePromotionPreview } from './use-promotion-preview.ts';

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

const fieldTexts = {
  channel: ['Channel'],
  reason: ['Reason'],
  rollBack: ['Roll back these channels'],
  force: [
    'Promote even if the version is not ready',
    'Clients cannot clone this version on a node until the version has been copied to that node.',
  ],
} satisfies Record<keyof FamilyForm, readonly [string, string?]>;

const startLabels = {
  promote: 'Promote',
  rollback: 'Roll back',
  revoke: 'Revoke',
  unrevoke: 'Undo revocation',
  removeChannel: 'Remove channel',
};

const titles = {
  unrevoke: (version: string) => `Undo the revocation of ${version}`,
  removeChannel: (channel: string) => `Remove ${channel}`,
  promote: (version: string) => `Promote ${version}`,
  rollback: (channel: string) => `Roll back ${channel}`,
  revoke: (version: string) => `Revoke ${version}`,
};

const successMessages = {
  promote: (version: string) => `Version ${version} promoted.`,
  revoke: (version: string) => `Version ${version} revoked.`,
  unrevoke: (version: string) => `Version ${version} is no longer revoked.`,
  rollback: (channel: string) => `Channel ${channel} rolled back.`,
  removeChannel: (channel: string) => `Channel ${channel} removed.`,
};

const hints = {
  rollback: 'The channel will point to its previous version, skipping revoked versions.',
  revoke:
    'This version will no longer be copied or offered for cloning, even if a channel points to it. Only an administrator can undo this.',
  unrevoke: 'The version will be replicated and used again, and can become the latest version.',
  removeChannel:
    'Tools that ask for this channel will get no template, and retention rules can retire the version that the channel points to.',
};

/** Warns of the aliases that end with the given channels. Returns an empty string if they have none. */
export function describeLostAliases(channels: Family['channels']): string {
  return channels
    .flatMap(({ alias, aliasPlacements }) =>
      aliasPlacements.length > 0 ? `This deletes the name ${alias}. Tools that clone it will fail.` : [],
    )
    .join(' ');
}

/** Shows the dialog for changing a channel or a revocation. */
export function FamilySheet({ family, action: { kind, subject }, onClose }: FamilySheetProps) {
  const [form, setForm] = useState<FamilyForm>({
    channel: 'stable',
    reason: '',
    force: false,
    rollBack: true,
  });
  const bind = bindForm(form, setForm, fieldTexts);
  const isReady = family.versions.find(({ name }) => name === subject)?.state === 'READY';
  const rollsBackLatest = kind === 'rollback' && subject === 'latest';
  const isPreviewed = kind === 'rollback' || kind === 'revoke';
  const preview = usePreview(isPreviewed ? { family: family.name, kind, subject } : undefined, {
    load: previewRetreat,
    delay: 0,
  });
  const { target, revoked, pinned = [], moves = [], fallback } = preview.plan ?? {};
  const removed = family.channels.filter(({ name }) => kind === 'removeChannel' && name === subject);
  const channel = form.channel.trim();
  const promotion = { family: family.name, version: subject, channel, force: form.force, isReady };
  const promotionPreview = usePromotionPreview(kind === 'promote' ? promotion : undefined);
  const shownPreview = kind === 'promote' ? promotionPreview : preview;
  const promoted = family.channels.find(({ name }) => name === channel);
  const createsChannel = kind === 'promote' && channel !== '' && !promoted;
  const start = createsChannel ? 'Create channel and promote' : startLabels[kind];
  const submit = async ({ expectedDigest }: { expectedDigest?: string }) => {
    const reason = form.reason.trim() || (rollsBackLatest ? `Rolled back to ${target}` : '');
    const baseInput = { family: family.name, reason };
    const confirmed = { ...baseInput, expectedDigest: isPreviewed ? preview.digest : expectedDigest };
    const outcome = await request({ kind, subject }, form, confirmed);
    if (isStale(outcome)) shownPreview.reload();
    if (hasFailed(outcome) || !form.rollBack) return outcome;
    return combineOutcomes(outcome, ...(await rollBackRevoked(moves, form, baseInput)));
  };
  return (
    <FormSheet
      title={titles[kind](subject)}
      start={target ? `Roll back to ${target}` : start}
      isIncomplete={(isPreviewed || kind === 'promote') && (shownPreview.isLoading || !shownPreview.plan)}
      digest={family.digest}
      success={successMessages[kind](subject)}
      warning={
        pinned.length > 0
          ? `These channels point to this version: ${pinned.join(', ')}.`
          : describeLostAliases(removed) || undefined
      }
      isDestructive={kind === 'revoke' || rollsBackLatest || kind === 'removeChannel'}
      action={submit}
      onClose={onClose}
    >
      {kind !== 'promote' && !rollsBackLatest && <p>{hints[kind]}</p>}
      {!rollsBackLatest && target && (
        <RollbackAliases channels={family.channels} subject={subject} target={target} />
      )}
      {rollsBackLatest && target && (
        <p>{`Rolling back revokes version ${revoked}. Only an administrator can undo this.`}</p>
      )}
      {fallback !== undefined && <LatestFallback family={family} version={fallback} />}
      {kind === 'promote' && (
        <TextField
          {...bind('channel')}
          isRequired
          choices={family.channels.map(({ name }) => name).filter((name) => name !== 'latest')}
        />
      )}
      {kind === 'promote' && promoted && <p>{`${channel} points to version ${promoted.version} now.`}</p>}
      {createsChannel && (
        <p class="notice warn">The channel “{channel}” does not exist yet and will be created.</p>
      )}
      <PreviewFeedback preview={shownPreview} />
      {moves.length > 0 && (
        <CheckField
          {...bind('rollBack')}
          hint={moves.map((move) => `${move.channel} will point to ${move.version}.`).join(' ')}
        />
      )}
      {kind !== 'unrevoke' && <TextField {...bind('reason')} isRequired={kind === 'revoke'} />}
      {kind === 'promote' && !isReady && <CheckField {...bind('force')} />}
    </FormSheet>
  );
}

/** Says where `latest` goes when its version is revoked. `version` is null if it has none left. */
function LatestFallback({ family, version }: { family: Family; version: string | null }) {
  const alias = family.channels.find(({ name }) => name === 'latest')?.alias;
  const name = alias ? `The name ${alias}` : `${family.name}@latest`;
  return version === null ? (
    <p class="notice warn">{`${name} has no earlier version to return to, so tools that clone it will fail.`}</p>
  ) : (
    <p class="notice">{`${name} returns to version ${version}.`}</p>
  );
}

/** Says what the rollback of the channel `subject` does to each alias of the version that it leaves. */
function RollbackAliases({
  channels,
  subject,
  target,
}: Pick<Family, 'channels'> & { subject: string; target: string }) {
  const rejected = channels.find(({ name }) => name === subject)?.version;
  return channels
    .filter(({ alias, version }) => alias !== null && version === rejected)
    .map(({ name, alias }) =>
      name === subject ? (
        <p key={name} class="notice">{`The name ${alias} returns to version ${target}.`}</p>
      ) : (
        <p key={name} class="notice warn">
          {`The name ${alias} follows ${name}, so it stays on version ${rejected}. To move the name, also roll back ${name}.`}
        </p>
      ),
    );
}

interface BaseInput {
  readonly family: string;
  readonly reason: string;
  readonly expectedDigest?: string | null;
}

/** Moves channels off a revoked version. The revocation stands even if a channel cannot move. */
async function rollBackRevoked(moves: readonly ChannelRollback[], form: FamilyForm, baseInput: BaseInput) {
  const outcomes: Outcome[] = [];
  for (const { channel, digest } of moves) {
    const input = { ...baseInput, expectedDigest: digest };
    const outcome = await attempt(() => request({ kind: 'rollback', subject: channel }, form, input));
    outcomes.push(toWarnings(outcome, `The channel ${channel} may still point to the revoked version.`));
  }
  return outcomes;
}

function request(
  { kind, subject }: FamilyAction,
  { channel, force }: FamilyForm,
  baseInput: BaseInput,
): Promise<Outcome> {
  if (kind === 'revoke') return mutate(revokeDocument, { ...baseInput, version: subject });
  const { family, expectedDigest } = baseInput;
  if (kind === 'unrevoke') return mutate(unrevokeDocument, { family, version: subject, expectedDigest });
  if (kind === 'removeChannel') return mutate(removeChannelDocument, { ...baseInput, channel: subject });
  if (kind === 'rollback') return mutate(rollbackDocument, { ...baseInput, channel: subject });
  return mutate(promoteDocument, { ...baseInput, version: subject, channel: channel.trim(), force });
}

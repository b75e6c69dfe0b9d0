import { useRoute } from 'preact-iso/router';
import { useState } from 'preact/hooks';
import { may } from '../../live/session.ts';
import { useAnswer } from '../../live/use-answer.ts';
import { Answered } from '../../parts/answered.tsx';
import { Missing } from '../../parts/missing.tsx';
import { usePageTitle } from '../../parts/page-title.ts';
import { Table } from '../../parts/table.tsx';
import { Age } from '../../parts/time.tsx';
import { familyTexts as texts } from '../../texts/families.ts';
import { familyDocument, upkeep, type Channel, type Family } from './family-documents.ts';
import { FamilySheet, type FamilyWork } from './family-sheet.tsx';
import { Resolved } from './resolved.tsx';
import { VersionTable } from './version-table.tsx';

/** The channel that moves by itself. */
const latest = 'latest';

/** A family: what its channels point to, its versions, and what a clone on a node is made of. */
export function FamilyPage() {
  const name = useRoute().params['name'] ?? '';
  usePageTitle(name);
  const answer = useAnswer(familyDocument, { name }, upkeep);
  const [work, setWork] = useState<FamilyWork>();
  const close = () => {
    setWork(undefined);
    void answer.askAgain();
  };
  return (
    <Answered answer={answer}>
      {({ family }) =>
        family ? (
          <>
            <h1>{family.name}</h1>
            {family.remarks.map((remark) => (
              <p key={remark} class="notice warn">
                {remark}
              </p>
            ))}
            <h2>{texts.channels}</h2>
            <ChannelTable channels={family.channels} start={setWork} />
            <h2>{texts.versions}</h2>
            {family.versions.length === 0 ? (
              <p>{texts.noVersions}</p>
            ) : (
              <VersionTable family={family} start={setWork} />
            )}
            <Resolved family={family} />
            {family.moves.length > 0 && <Moves moves={family.moves} />}
            {work && <FamilySheet family={family} work={work} onClose={close} />}
          </>
        ) : (
          <Missing text={texts.missing} />
        )
      }
    </Answered>
  );
}

interface ChannelTableProps {
  readonly channels: readonly Channel[];
  start(work: FamilyWork): void;
}

function ChannelTable({ channels, start }: ChannelTableProps) {
  const names = texts.channelColumns;
  return (
    <Table
      label={texts.channels}
      rows={channels}
      keyOf={({ name }) => name}
      columns={[
        [names.name, ({ name }) => name],
        [names.version, ({ version }) => version ?? texts.noVersion],
        [names.moved, ({ movedAt }) => <Age at={movedAt} />],
        ...(may('OPERATOR')
          ? ([
              [
                names.actions,
                ({ name }: Channel) =>
                  name !== latest && (
                    <button type="button" onClick={() => start({ kind: 'rollback', subject: name })}>
                      {texts.rollback}
                    </button>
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
        keyOf={({ at, channel, toVersion }) => `${at} ${channel} ${toVersion}`}
        columns={[
          [names.channel, ({ channel }) => channel],
          [names.what, ({ fromVersion, toVersion }) => texts.moved(fromVersion, toVersion)],
          [names.at, ({ at }) => <Age at={at} />],
          [names.who, ({ who }) => who ?? texts.byItself],
          [names.reason, ({ reason }) => reason],
        ]}
      />
    </details>
  );
}

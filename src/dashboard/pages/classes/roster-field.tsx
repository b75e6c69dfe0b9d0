import { Upload } from 'lucide-preact';
import { useId, useRef, useState } from 'preact/hooks';
import { EncodingError, readRosterFile } from '../../../domain/roster-file/read.ts';
import { describeError } from '../../../lib/hub-error.ts';
import { Feedback } from '../../actions/feedback.tsx';
import { CheckField, ChecksField, SelectField, TextField } from '../../actions/fields.tsx';
import { FieldMessages } from '../../actions/form-errors.tsx';
import { revealInDialog } from '../../actions/notices.tsx';
import { usePreview } from '../../actions/use-preview.ts';
import { Lines } from '../../components/plan-lines.tsx';
import { send } from '../../live/client.ts';
import { graphql, type VariablesOf } from '../../live/graphql.ts';
import { fail, succeeded, type Outcome } from '../../live/outcome.ts';
import { pluralize } from '../../texts/format.ts';
import { classFieldTexts, parseStudents, type ClassForm } from './class-form.ts';

export type RosterValue = Pick<ClassForm, 'students' | 'rosterOptions'>;

interface RosterProps {
  readonly value: RosterValue;
  change(value: RosterValue): void;
}

const previewQuery = graphql(`
  query RosterPreview($roster: String!, $rosterOptions: RosterOptionsInput) {
    rosterPreview(roster: $roster, rosterOptions: $rosterOptions) {
      hasHeader
      columns
      nameColumns
      userColumn
      warnings
      students {
        name
        proxmoxUser
      }
    }
  }
`);

/** Renders the field for a roster, which can be typed, pasted or loaded from a CSV or .xlsx file. */
export function RosterField({ value, change }: RosterProps) {
  const id = useId();
  const picker = useRef<HTMLInputElement>(null);
  // Other fields of the form can change while the file is read.
  const latest = useRef(change);
  latest.current = change;
  const [isImported, setImported] = useState(false);
  const [fileOutcome, setFileOutcome] = useState<Outcome>(succeeded);
  const [question, setQuestion] = useState<{ file: File; error: EncodingError }>();
  const [label, hint] = classFieldTexts.students;
  const load = async (file: File, encoding?: string) => {
    setQuestion(undefined);
    try {
      const { text, warnings } = await readRosterFile(file, encoding);
      setImported(true);
      setFileOutcome({ ...succeeded, warnings });
      latest.current({ students: text, rosterOptions: {} });
    } catch (error) {
      const isQuestion = error instanceof EncodingError;
      if (isQuestion) setQuestion({ file, error });
      setFileOutcome(isQuestion ? succeeded : fail(`Cannot import ${file.name}. ${describeError(error)}`));
    }
  };
  const loadPicked = async (input: HTMLInputElement) => {
    const file = input.files?.[0];
    if (file) await load(file);
    // Allow the same file to be chosen again after it has been corrected.
    input.value = '';
  };
  return (
    <>
      <div class="field roster">
        <label for={id}>{label}</label>
        <textarea
          id={id}
          rows={8}
          required
          spellcheck={false}
          placeholder={'Anna Berg, anna@pve\nBen Okafor'}
          aria-describedby={`${id}-more`}
          value={value.students}
          onInput={({ currentTarget }) => change({ ...value, students: currentTarget.value })}
        />
        <FieldMessages id={`${id}-more`} name="roster" label={label} hint={hint} />
        <button type="button" onClick={() => picker.current?.click()}>
          <Upload /> Import CSV or Excel
        </button>
        <input
          ref={picker}
          type="file"
          accept=".csv,.tsv,.txt,.xlsx"
          hidden
          onChange={({ currentTarget }) => void loadPicked(currentTarget)}
        />
      </div>
      {question && (
        <EncodingQuestion {...question} choose={(encoding) => void load(question.file, encoding)} />
      )}
      <Feedback outcome={value.students === '' ? { ...fileOutcome, warnings: [] } : fileOutcome} />
      <RosterPreview value={value} change={change} isImported={isImported} />
    </>
  );
}

interface EncodingQuestionProps {
  readonly file: File;
  readonly error: EncodingError;
  choose(encoding: string): void;
}

function EncodingQuestion({ file, error, choose }: EncodingQuestionProps) {
  return (
    <div class="notice warn" role="alert" ref={revealInDialog}>
      Cannot import {file.name} yet. {error.message}
      <div class="encodings">
        {error.choices.map(({ encoding, region, sample }) => (
          <button key={encoding} type="button" onClick={() => choose(encoding)}>
            <strong>{sample}</strong> {region}
          </button>
        ))}
      </div>
    </div>
  );
}

async function fetchPreview(variables: VariablesOf<typeof previewQuery>) {
  const plan = (await send(previewQuery, variables)).rosterPreview;
  return { ...succeeded, warnings: plan.warnings, plan };
}

/** Shows how the server reads the roster, and lets the user choose other columns and a realm. */
function RosterPreview({
  value: { students, rosterOptions },
  change,
  isImported,
}: RosterProps & { isImported: boolean }) {
  const { roster } = parseStudents(students);
  // The form's own preview reports a failed request.
  const preview = usePreview(roster ? { roster, rosterOptions } : undefined, {
    load: fetchPreview,
    delay: 300,
  });
  const choose = (choice: RosterValue['rosterOptions']) =>
    change({ students, rosterOptions: { ...rosterOptions, ...choice } });
  const { plan } = preview;
  if (!plan) return null;
  // A chosen column can disappear when the text is edited.
  if (plan.columns.length === 0)
    return (
      Object.keys(rosterOptions).length > 0 && (
        <button type="button" onClick={() => change({ students, rosterOptions: {} })}>
          Detect columns again
        </button>
      )
    );
  const labels = Object.fromEntries(plan.columns.map((column, index) => [String(index + 1), column]));
  // Typed students rarely need the options. Headings or a third column indicate a pasted table.
  const isTable = isImported || plan.hasHeader || plan.columns.length > 2;
  const needsNames = plan.nameColumns.length === 0;
  const needsHeader =
    !needsNames && !plan.hasHeader && plan.students.length === 0 && rosterOptions.hasHeader === undefined;
  return (
    <section aria-label="Roster preview">
      <details open={isTable || needsNames || needsHeader || Object.keys(rosterOptions).length > 0}>
        <summary>Headings, columns and realm</summary>
        <CheckField
          name="hasHeader"
          label="The list has a heading row"
          value={rosterOptions.hasHeader ?? plan.hasHeader}
          change={(hasHeader) => choose({ hasHeader })}
        />
        {needsHeader && <NoHeaderButton onClick={() => choose({ hasHeader: false })} />}
        <ChecksField
          name="nameColumns"
          label="Name columns"
          hint={needsNames ? 'Select the column or columns that hold the names.' : undefined}
          labels={labels}
          value={rosterOptions.nameColumns ?? plan.nameColumns.map(String)}
          change={(columns) => choose({ nameColumns: columns.length > 0 ? [...columns] : null })}
        />
        <div class="columns">
          <SelectField<string>
            name="userColumn"
            label="Proxmox user column"
            labels={{ ...labels, none: 'None (no access to the VMs)' }}
            value={rosterOptions.userColumn ?? String(plan.userColumn ?? 'none')}
            change={(userColumn) => choose({ userColumn })}
          />
          <TextField
            name="realm"
            label="Realm to append"
            hint="For example, pve turns anna into anna@pve."
            value={rosterOptions.realm ?? ''}
            change={(realm) => choose({ realm })}
          />
        </div>
        <CheckField
          name="dropDomain"
          label="Drop the email domain"
          hint="With the realm pve, anna@school.example becomes anna@pve."
          value={rosterOptions.dropDomain ?? false}
          change={(dropDomain) => choose({ dropDomain })}
        />
      </details>
      <Feedback outcome={preview} />
      {!needsNames && <p>{pluralize(plan.students.length, 'student')}:</p>}
      <Lines
        items={plan.students.map(({ name, proxmoxUser }) => `${name} (${proxmoxUser ?? 'no Proxmox user'})`)}
      />
    </section>
  );
}

/** Answers the question about the first row, because an untouched check box gives no answer. */
function NoHeaderButton({ onClick }: { onClick: () => void }) {
  return (
    <p>
      <button type="button" onClick={onClick}>
        The list has no heading row
      </button>
    </p>
  );
}

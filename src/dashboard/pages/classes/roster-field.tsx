import { Upload } from 'lucide-preact';
import { useId, useRef } from 'preact/hooks';
import { FieldMessages, type FieldBinding } from '../../actions/fields.tsx';
import { classFieldTexts, decodeCsv } from './class-form.ts';

/** Renders the field for a roster, which can be typed, pasted or loaded from a CSV file. */
export function RosterField({ value, change }: Pick<FieldBinding<string>, 'value' | 'change'>) {
  const id = useId();
  const picker = useRef<HTMLInputElement>(null);
  const [label, hint] = classFieldTexts.students;
  const load = async (input: HTMLInputElement) => {
    const file = input.files?.[0];
    if (file) change(decodeCsv(await file.arrayBuffer()));
    // Allow the same file to be chosen again after it has been corrected.
    input.value = '';
  };
  return (
    <div class="field roster">
      <label for={id}>{label}</label>
      <textarea
        id={id}
        rows={8}
        required
        spellcheck={false}
        placeholder={'Anna Berg, anna@pve\nBen Okafor'}
        aria-describedby={`${id}-more`}
        value={value}
        onInput={({ currentTarget }) => change(currentTarget.value)}
      />
      <FieldMessages id={`${id}-more`} name="roster" hint={hint} />
      <button type="button" onClick={() => picker.current?.click()}>
        <Upload /> Import CSV
      </button>
      <input
        ref={picker}
        type="file"
        accept=".csv,.tsv,.txt"
        hidden
        onChange={({ currentTarget }) => void load(currentTarget)}
      />
    </div>
  );
}

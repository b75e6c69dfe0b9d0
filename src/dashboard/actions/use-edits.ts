import { useLayoutEffect, useState } from 'preact/hooks';
import type { Edits } from '../live/drafts.ts';
import { isStale, type Outcome } from '../live/outcome.ts';
import { refetchAllAfterChange } from '../live/queries.ts';
import { applyEdits, findEdits } from './use-draft.ts';

/** Sends the edited fields, and the values that each had when the user began to edit it. */
type SendEdits<Form> = (changes: Partial<Form>, expected: Partial<Form>) => Promise<Outcome>;

/**
 * Returns the state of a dialog that edits single fields of an object. A field that the user has not edited follows
 * `saved`. If the server reports that someone else has changed a field, the next save replaces that change.
 */
export function useEdits<Form extends object>(saved: Form) {
  const [edits, setEdits] = useState<Edits<Form>>({});
  const [refusal, setRefusal] = useState<Outcome>();
  const { form } = applyEdits(saved, edits);
  useLayoutEffect(() => {
    if (!refusal) return;
    const unreported: { -readonly [Name in keyof Form]?: Edits<Form>[Name] } = { ...edits };
    for (const name in saved)
      if (refusal.userErrors.some(({ field }) => field?.at(-1) === name)) unreported[name] = undefined;
    setEdits(findEdits(saved, form, unreported));
  }, [refusal]);
  const save = async (send: SendEdits<Form>): Promise<Outcome> => {
    const changes: Partial<Form> = {};
    const expected: Partial<Form> = {};
    for (const name in saved) {
      changes[name] = edits[name]?.to;
      expected[name] = edits[name]?.from;
    }
    const outcome = await send(changes, expected);
    if (isStale(outcome)) {
      await refetchAllAfterChange();
      setRefusal(outcome);
    }
    return outcome;
  };
  return { form, change: (edited: Form) => setEdits(findEdits(saved, edited, edits)), save };
}

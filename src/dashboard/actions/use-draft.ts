import { useMemo, useReducer } from 'preact/hooks';
import { readDraft, writeDraft, type Edits } from '../live/drafts.ts';
import { session, userId } from '../live/session.ts';

export interface Draft<Form> {
  /** The saved values with the user's edits. A field that the user has not edited follows the server. */
  readonly form: Form;
  /** Whether the edits come from an earlier visit to the form. */
  readonly isRestored: boolean;
  /** Whether the server's value of an edited field has changed since the edit. */
  readonly hasConflict: boolean;
  change(form: Form): void;
  /** Ends a conflict in favor of the user's edits. */
  keepEdits(): void;
  discard(): void;
}

/**
 * Returns the state of a page's form, which outlasts a visit to another page and a reload. The values must be JSON.
 *
 * @param name - Identifies the form and its subject, such as `policy lab`.
 */
export function useDraft<Form extends object>(name: string, saved: Form): Draft<Form> {
  const { server } = session.state.value.data ?? {};
  // Another release may have other fields.
  const key = JSON.stringify([server?.version, userId.value, name]);
  const state = useMemo(() => {
    const edits = readDraft<Form>(key);
    return { edits, isRestored: Object.keys(edits).length > 0 };
  }, [key]);
  const [, render] = useReducer<number, void>((count) => count + 1, 0);
  const store = (edits: Edits<Form>) => {
    state.edits = edits;
    state.isRestored &&= Object.keys(edits).length > 0;
    writeDraft(key, edits);
    render();
  };
  return {
    ...applyEdits(saved, state.edits),
    isRestored: state.isRestored,
    change: (form) => store(findEdits(saved, form, state.edits)),
    keepEdits: () => store(findEdits(saved, applyEdits(saved, state.edits).form, {})),
    discard: () => store({}),
  };
}

const isSame = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

/** Lists the fields in which `form` differs from `saved`. */
export function findEdits<Form extends object>(saved: Form, form: Form, earlier: Edits<Form>): Edits<Form> {
  const edits: { -readonly [Name in keyof Form]?: Edits<Form>[Name] } = {};
  for (const name in saved) {
    const from = earlier[name]?.from ?? saved[name];
    if (!isSame(form[name], saved[name])) edits[name] = { from, to: form[name] };
  }
  return edits;
}

export function applyEdits<Form extends object>(
  saved: Form,
  edits: Edits<Form>,
): Pick<Draft<Form>, 'form' | 'hasConflict'> {
  const form = { ...saved };
  let hasConflict = false;
  for (const name in saved) {
    const edit = edits[name];
    if (!edit) continue;
    form[name] = edit.to;
    hasConflict ||= !isSame(saved[name], edit.from) && !isSame(saved[name], edit.to);
  }
  return { form, hasConflict };
}

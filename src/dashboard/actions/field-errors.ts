/** Assigns the server's errors to the fields of a form, and puts them into the form's own words. */
import { endSentence } from '../../domain/sentence.ts';
import type { FieldError, Outcome } from '../live/outcome.ts';

export interface FormField {
  /** The field's path in the mutation input, such as `limits.perCluster`. */
  readonly name: string;
  readonly label: string;
  /** What the value must be, in words that follow the label. Replaces every error of the field. */
  readonly rule?: string;
}

/** Returns the field that matches the longest part of an error's path, or else the first field below that path. */
export function findField<Field extends FormField>(
  { field: path }: FieldError,
  fields: readonly Field[],
): Field | undefined {
  if (!path) return undefined;
  const dotted = `.${path.join('.')}.`;
  const matches = fields.filter(({ name }) => dotted.includes(`.${name}.`));
  const [closest] = matches.toSorted((a, b) => b.name.length - a.name.length);
  return closest ?? fields.find(({ name }) => name.startsWith(`${path.at(-1)}.`));
}

/** Returns an error's message with labels in place of the API's keys: "name: is required" becomes "Name is required." */
export function wordError(error: FieldError, fields: readonly FormField[]): string {
  const field = findField(error, fields);
  const [opening = '', key = ''] = /^([\w.]+): /.exec(error.message) ?? [];
  const startsWithKey = field && key !== '' && `.${error.field?.join('.')}.`.includes(`.${key}.`);
  const text = field?.rule ?? (startsWithKey ? error.message.slice(opening.length) : error.message);
  const labelled = replaceKeys(text, fields);
  const isPredicate = /^(?:must|is|has|cannot|needs|contains|does) /.test(labelled);
  return field && isPredicate ? endSentence(`${field.label} ${labelled}`) : labelled;
}

/** Puts an outcome into a form's words, for a place outside the form. */
export function wordOutcome(outcome: Outcome, fields: readonly FormField[]): Outcome {
  return {
    ...outcome,
    userErrors: outcome.userErrors.map((error) => ({ ...error, message: wordError(error, fields) })),
    warnings: outcome.warnings?.map((warning) => replaceKeys(warning, fields)),
  };
}

/** Replaces keys such as `keep.days` and `allowFullClones` by their labels. A key such as `pool` is an ordinary word too. */
export function replaceKeys(text: string, fields: readonly FormField[]): string {
  return text.replaceAll(/(?<![\w<"./-])[a-z]+(?:\.[a-z]|[A-Z])[\w.]*\w/g, (key) => {
    const field =
      fields.find(({ name }) => name === key) ?? fields.find(({ name }) => name.startsWith(`${key}.`));
    return field ? `“${field.label}”` : key;
  });
}

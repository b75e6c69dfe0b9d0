import { useSignal, type Signal } from '@preact/signals';
import { createContext, type ComponentChildren } from 'preact';
import { useContext, useLayoutEffect, useRef } from 'preact/hooks';
import { Lines } from '../components/plan-lines.tsx';
import { Advice } from '../components/snippet.tsx';
import type { FieldError, Outcome } from '../live/outcome.ts';
import { findField, replaceKeys, wordError, type FormField } from './field-errors.ts';
import { ErrorCommands, revealInDialog } from './notices.tsx';

interface RenderedField extends FormField {
  focus(): void;
}

interface FormState {
  readonly errors: readonly FieldError[];
  /** The fields that are currently rendered. */
  readonly fields: Signal<readonly RenderedField[]>;
}

const FormContext = createContext<FormState | undefined>(undefined);

interface FormErrorsProps {
  readonly outcome: Outcome;
  /** The `fields` of the form's action, if that is created outside this component. */
  readonly fields?: FormState['fields'];
  readonly children: ComponentChildren;
}

/** Shows each error at the field that it refers to. A `Feedback` among the children shows the others. */
export function FormErrors({ outcome, fields, children }: FormErrorsProps) {
  const own = useSignal<readonly RenderedField[]>([]);
  const state = { errors: outcome.userErrors, fields: fields ?? own };
  return <FormContext.Provider value={state}>{children}</FormContext.Provider>;
}

/** Returns the fields of the enclosing form. Outside a form, returns a list for `FormErrors` to fill. */
export function useFormFields(): FormState['fields'] {
  const own = useSignal<readonly RenderedField[]>([]);
  return useContext(FormContext)?.fields ?? own;
}

/** Returns the errors that no field of the enclosing form shows, in the form's words. */
export function useGeneralErrors(errors: readonly FieldError[]): FieldError[] {
  const form = useContext(FormContext);
  const fields = form?.fields.value ?? [];
  return errors
    .filter(
      (error) => !form?.errors.some(({ message }) => message === error.message) || !findField(error, fields),
    )
    .map((error) => ({ ...error, message: wordError(error, fields) }));
}

/** Returns messages with the labels of the enclosing form in place of the API's keys. */
export function useFormWording(messages: readonly string[]): string[] {
  const fields = useContext(FormContext)?.fields.value ?? [];
  return messages.map((message) => replaceKeys(message, fields));
}

/** A roster can have an error in every line. */
const maxOpenErrors = 3;

/** Renders the hint and the errors of a field. */
export function FieldMessages({ id, hint, name, label, rule }: FormField & { id?: string; hint?: string }) {
  const form = useContext(FormContext);
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (!form) return undefined;
    const own = { name, label, rule, focus: () => focusField(element.current) };
    form.fields.value = [...form.fields.peek(), own];
    return () => {
      form.fields.value = form.fields.peek().filter((field) => field !== own);
    };
  }, [name, label, rule]);
  const fields = form?.fields.value ?? [];
  const errors = form?.errors.filter((error) => findField(error, fields)?.name === name) ?? [];
  const messages = [...new Set(errors.map((error) => wordError(error, fields)))];
  return (
    <div id={id} class="field-messages" ref={element}>
      {hint && <small>{hint}</small>}
      {messages.length > 0 && (
        <div role="alert" ref={revealInDialog}>
          {messages.slice(0, maxOpenErrors).map((message) => (
            <div key={message} class="field-error">
              <Advice message={message} />
            </div>
          ))}
          <Lines items={messages.slice(maxOpenErrors)} />
          <ErrorCommands commands={errors.flatMap(({ commands = [] }) => commands)} />
        </div>
      )}
    </div>
  );
}

function focusField(messages: HTMLElement | null): void {
  messages?.closest('details')?.setAttribute('open', '');
  messages?.parentElement?.querySelector<HTMLElement>('input, select, textarea')?.focus();
}

/** Leads to the fields that have errors, which a long form may have folded away or scrolled out of view. */
export function InvalidFields() {
  const form = useContext(FormContext);
  const invalid = new Set(form?.errors.flatMap((error) => findField(error, form.fields.value) ?? []));
  if (invalid.size === 0) return null;
  return (
    <div class="notice bad actions">
      {invalid.size === 1 ? 'Check this field:' : 'Check these fields:'}
      {[...invalid].map((field) => (
        <button key={field.name} type="button" onClick={field.focus}>
          {field.label}
        </button>
      ))}
    </div>
  );
}

import { createContext, type ComponentChildren } from 'preact';
import { useContext, useId } from 'preact/hooks';
import type { FieldError } from './action.tsx';

/** What is wrong with the form around: each field tells its own. */
export const FieldErrorsContext = createContext<readonly FieldError[]>([]);

/** A value of a form, and how it is changed. */
export interface FieldBinding<Value> {
  /** Its place in the input of the mutation, such as `limits.perCluster`: what is wrong with it is told by that. */
  readonly name: string;
  readonly label: string;
  readonly hint?: string;
  readonly value: Value;
  change(value: Value): void;
}

/** Label and hint of each value of a form. */
export type FieldTexts<Form> = Readonly<Record<keyof Form, readonly [label: string, hint?: string]>>;

/** Makes fields of the values of a form. */
export function bindForm<Form extends object>(
  form: Form,
  change: (form: Form) => void,
  texts: FieldTexts<Form>,
) {
  return <Name extends keyof Form & string>(name: Name): FieldBinding<Form[Name]> => {
    const [label, hint] = texts[name];
    return { name, label, hint, value: form[name], change: (value) => change({ ...form, [name]: value }) };
  };
}

/** What is wrong with a field or a part of it. */
export function findFieldErrors(complaints: readonly FieldError[], name: string): FieldError[] {
  return complaints.filter(({ field }) => field && `.${field.join('.')}.`.includes(`.${name}.`));
}

type FieldWrapperProps = Pick<FieldBinding<unknown>, 'name' | 'hint'> & { children: ComponentChildren };

/** Hint of a field, and what is wrong with it. */
function FieldMessages({ id, name, hint }: Omit<FieldWrapperProps, 'children'> & { id?: string }) {
  const complaints = findFieldErrors(useContext(FieldErrorsContext), name);
  return (
    <small id={id}>
      {hint}
      {complaints.map(({ message }) => (
        <strong key={message} class="fault">
          {message}
        </strong>
      ))}
    </small>
  );
}

/** Several inputs under one name. */
export function FieldGroup({ name, label, hint, children }: FieldWrapperProps & { label: string }) {
  return (
    <fieldset class="field">
      <legend>{label}</legend>
      {children}
      <FieldMessages name={name} hint={hint} />
    </fieldset>
  );
}

interface TextFieldProps extends FieldBinding<string> {
  readonly type?: 'text' | 'time' | 'url' | 'date';
  readonly inputMode?: 'numeric' | 'decimal';
  readonly isRequired?: boolean;
  /** What is offered while typing. */
  readonly choices?: readonly string[];
}

/** A line of text. */
export function TextField(props: TextFieldProps) {
  const { name, label, hint, value, change, type = 'text', inputMode, isRequired, choices } = props;
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input
        id={id}
        type={type}
        inputMode={inputMode}
        required={isRequired}
        autocomplete="off"
        list={choices && `${id}-choices`}
        aria-describedby={`${id}-more`}
        value={value}
        onInput={({ currentTarget }) => change(currentTarget.value)}
      />
      {choices && (
        <datalist id={`${id}-choices`}>
          {choices.map((choice) => (
            <option key={choice} value={choice} />
          ))}
        </datalist>
      )}
      <FieldMessages id={`${id}-more`} name={name} hint={hint} />
    </div>
  );
}

/** Values with what they are called. */
export type OptionLabels<Value extends string> = Readonly<Record<Value, string>>;

/** One of several values. */
export function SelectField<Value extends string>(
  props: FieldBinding<Value> & { labels: OptionLabels<Value> },
) {
  const { name, label, hint, value, change, labels } = props;
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select
        id={id}
        aria-describedby={`${id}-more`}
        value={value}
        onChange={({ currentTarget }) => {
          if (isOption(labels, currentTarget.value)) change(currentTarget.value);
        }}
      >
        {Object.entries(labels).map(([word, text]) => (
          <option key={word} value={word}>
            {String(text)}
          </option>
        ))}
      </select>
      <FieldMessages id={`${id}-more`} name={name} hint={hint} />
    </div>
  );
}

/** Yes or no. */
export function CheckField({ name, label, hint, value, change }: FieldBinding<boolean>) {
  return (
    <div class="field">
      <label class="check">
        <input
          type="checkbox"
          checked={value}
          onChange={({ currentTarget }) => change(currentTarget.checked)}
        />
        {label}
      </label>
      <FieldMessages name={name} hint={hint} />
    </div>
  );
}

/** Any of several values. */
export function ChecksField<Value extends string>(
  props: FieldBinding<readonly Value[]> & { labels: OptionLabels<Value> },
) {
  const { value, change, labels, ...frame } = props;
  const toggle = (word: string) => {
    if (!isOption(labels, word)) return;
    change(value.includes(word) ? value.filter((other) => other !== word) : [...value, word]);
  };
  return (
    <FieldGroup {...frame}>
      <div class="checks">
        {Object.entries(labels).map(([word, text]) => (
          <label key={word} class="check">
            <input
              type="checkbox"
              checked={value.some((chosen) => chosen === word)}
              onChange={() => toggle(word)}
            />
            {String(text)}
          </label>
        ))}
      </div>
    </FieldGroup>
  );
}

function isOption<Value extends string>(labels: OptionLabels<Value>, text: string): text is Value {
  return Object.hasOwn(labels, text);
}

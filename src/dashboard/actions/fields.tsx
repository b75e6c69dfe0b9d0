import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { FieldMessages } from './form-errors.tsx';
import { isOption } from './input-parsers.ts';

/** Connects a form value to an input component. */
export interface FieldBinding<Value> {
  /** The field's path in the mutation input, such as `limits.perCluster`. Used to match errors. */
  readonly name: string;
  readonly label: string;
  readonly hint?: string;
  /** Replaces the server's errors, if the field has another unit than the API. See `FormField`. */
  readonly rule?: string;
  readonly value: Value;
  change(value: Value): void;
}

export type FieldTexts<Form> = Readonly<
  Record<keyof Form, readonly [label: string, hint?: string, rule?: string]>
>;

/** Returns a function that creates the binding for a named form field. */
export function bindForm<Form extends object>(
  form: Form,
  change: (form: Form) => void,
  texts: FieldTexts<Form>,
) {
  return <Name extends keyof Form & string>(name: Name): FieldBinding<Form[Name]> => {
    const [label, hint, rule] = texts[name];
    return {
      name,
      label,
      hint,
      rule,
      value: form[name],
      change: (value) => change({ ...form, [name]: value }),
    };
  };
}

type FieldLabels = Pick<FieldBinding<unknown>, 'name' | 'label' | 'hint'>;

/** Groups several inputs under one label. */
export function FieldGroup({ name, label, hint, children }: FieldLabels & { children: ComponentChildren }) {
  return (
    <fieldset class="field">
      <legend>{label}</legend>
      {children}
      <FieldMessages name={name} label={label} hint={hint} />
    </fieldset>
  );
}

interface TextFieldProps extends FieldBinding<string> {
  readonly type?: 'text' | 'time' | 'url' | 'date';
  readonly inputMode?: 'numeric' | 'decimal';
  readonly isRequired?: boolean;
  readonly isMultiline?: boolean;
  /** Autocomplete suggestions. */
  readonly choices?: readonly string[];
}

export function TextField(props: TextFieldProps) {
  const { name, label, hint, value, change, type = 'text', inputMode, isRequired, choices } = props;
  const id = useId();
  const onInput = ({ currentTarget }: { currentTarget: { value: string } }) => change(currentTarget.value);
  // The server receives a substitute for such text, so its range would not explain the error.
  const isMistyped = inputMode === 'numeric' && !/^\s*\d{0,9}\s*$/.test(value);
  const rule = isMistyped ? 'must be a whole number of up to nine digits' : props.rule;
  const shared = {
    id,
    value,
    onInput,
    required: isRequired,
    autocomplete: 'off',
    'aria-describedby': `${id}-more`,
  };
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {props.isMultiline ? (
        <textarea {...shared} rows={3} spellcheck={false} />
      ) : (
        <input
          {...shared}
          type={type}
          max={type === 'date' ? '9999-12-31' : undefined}
          inputMode={inputMode}
          list={choices && `${id}-choices`}
        />
      )}
      {choices && (
        <datalist id={`${id}-choices`}>
          {choices.map((choice) => (
            <option key={choice} value={choice} />
          ))}
        </datalist>
      )}
      <FieldMessages id={`${id}-more`} name={name} label={label} hint={hint} rule={rule} />
    </div>
  );
}

export type OptionLabels<Value extends string> = Readonly<Record<Value, string>>;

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
        {Object.entries(labels).map(([option, text]) => (
          <option key={option} value={option}>
            {String(text)}
          </option>
        ))}
      </select>
      <FieldMessages id={`${id}-more`} name={name} label={label} hint={hint} />
    </div>
  );
}

export function Checkbox({ label, value, change }: Omit<FieldBinding<boolean>, 'name' | 'hint'>) {
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={value}
        onChange={({ currentTarget }) => change(currentTarget.checked)}
      />
      {label}
    </label>
  );
}

export function CheckField({ name, label, hint, value, change }: FieldBinding<boolean>) {
  return (
    <div class="field">
      <Checkbox label={label} value={value} change={change} />
      <FieldMessages name={name} label={label} hint={hint} />
    </div>
  );
}

/** Renders a checkbox group for selecting multiple values. */
export function ChecksField<Value extends string>(
  props: FieldBinding<readonly Value[]> & { labels: OptionLabels<Value> },
) {
  const { value, change, labels, ...groupProps } = props;
  const toggle = (option: string) => {
    if (!isOption(labels, option)) return;
    change(value.includes(option) ? value.filter((other) => other !== option) : [...value, option]);
  };
  return (
    <FieldGroup {...groupProps}>
      <div class="checks">
        {Object.entries(labels).map(([option, text]) => (
          <Checkbox
            key={option}
            label={String(text)}
            value={value.some((selected) => selected === option)}
            change={() => toggle(option)}
          />
        ))}
      </div>
    </FieldGroup>
  );
}

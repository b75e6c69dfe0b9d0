import { useClusterNames } from '../live/use-clusters.ts';

interface SelectProps {
  readonly label: string;
  /** The selected value. Empty if the filter is inactive. */
  readonly value: string | undefined;
  /** The dropdown options, as `[value, label]` pairs. */
  readonly choices: readonly (readonly [string, string])[];
  change(value: string): void;
}

export function Select({ label, value = '', choices, change }: SelectProps) {
  return (
    <label>
      {label}
      <select value={value} onChange={({ currentTarget }) => change(currentTarget.value)}>
        {choices.map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

export function FilterSelect(props: SelectProps) {
  return <Select {...props} choices={[['', 'All'], ...props.choices]} />;
}

export function TextFilter({ label, value = '', change }: Omit<SelectProps, 'choices'>) {
  return (
    <label>
      {label}
      <input type="search" value={value} onInput={({ currentTarget }) => change(currentTarget.value)} />
    </label>
  );
}

/** Renders a cluster filter if there are several clusters or the filter is active. */
export function ClusterFilter({ value, change }: Pick<SelectProps, 'value' | 'change'>) {
  const choices = Object.entries(useClusterNames());
  if (choices.length < 2 && !value) return null;
  return <FilterSelect label="Cluster" value={value} choices={choices} change={change} />;
}

export interface Views {
  readonly label: string;
  /** Button labels by view name. */
  readonly views: Readonly<Record<string, string>>;
  readonly view: string;
  change(view: string): void;
}

export function ViewSwitcher({
  label,
  views,
  view,
  change,
  class: className = 'switch',
}: Views & { class?: string }) {
  return (
    <div role="group" aria-label={label} class={className}>
      {Object.entries(views).map(([name, text]) => (
        <button key={name} type="button" aria-pressed={view === name} onClick={() => change(name)}>
          {text}
        </button>
      ))}
    </div>
  );
}

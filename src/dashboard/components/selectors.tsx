import { useClusterNames } from '../live/use-clusters.ts';

interface FilterSelectProps {
  readonly label: string;
  /** The selected value. Empty if the filter is inactive. */
  readonly value: string | undefined;
  /** The dropdown options, as `[value, label]` pairs. */
  readonly choices: readonly (readonly [string, string])[];
  change(value: string): void;
}

export function FilterSelect({ label, value = '', choices, change }: FilterSelectProps) {
  return (
    <label>
      {label}
      <select value={value} onChange={({ currentTarget }) => change(currentTarget.value)}>
        <option value="">All</option>
        {choices.map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Renders a cluster filter if there are several clusters or the filter is active. */
export function ClusterFilter({ value, change }: Pick<FilterSelectProps, 'value' | 'change'>) {
  const choices = Object.entries(useClusterNames());
  if (choices.length < 2 && !value) return null;
  return <FilterSelect label="Cluster" value={value} choices={choices} change={change} />;
}

interface ViewSwitcherProps<View extends string> {
  readonly label: string;
  readonly views: Readonly<Record<View, string>>;
  readonly view: string;
  change(view: string): void;
}

export function ViewSwitcher<View extends string>({ label, views, view, change }: ViewSwitcherProps<View>) {
  return (
    <div role="group" aria-label={label} class="switch">
      {Object.entries(views).map(([name, text]) => (
        <button key={name} type="button" aria-pressed={view === name} onClick={() => change(name)}>
          {String(text)}
        </button>
      ))}
    </div>
  );
}

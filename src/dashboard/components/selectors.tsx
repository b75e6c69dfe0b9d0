import { useClusterNames } from '../live/use-clusters.ts';
import { filterTexts as texts } from '../texts/common.ts';

interface FilterSelectProps {
  readonly label: string;
  /** What is chosen; empty where all is shown. */
  readonly value: string | undefined;
  /** Values with their words. */
  readonly choices: readonly (readonly [string, string])[];
  change(value: string): void;
}

/** Narrows a list by one thing. */
export function FilterSelect({ label, value = '', choices, change }: FilterSelectProps) {
  return (
    <label>
      {label}
      <select value={value} onChange={({ currentTarget }) => change(currentTarget.value)}>
        <option value="">{texts.all}</option>
        {choices.map(([name, word]) => (
          <option key={name} value={name}>
            {word}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Narrows a list to a cluster, where there are several. */
export function ClusterFilter({ value, change }: Pick<FilterSelectProps, 'value' | 'change'>) {
  const choices = Object.entries(useClusterNames());
  if (choices.length < 2 && !value) return null;
  return <FilterSelect label={texts.cluster} value={value} choices={choices} change={change} />;
}

interface ViewSwitcherProps<View extends string> {
  readonly label: string;
  readonly views: Readonly<Record<View, string>>;
  readonly view: string;
  change(view: string): void;
}

/** Buttons that choose between views of a page. */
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

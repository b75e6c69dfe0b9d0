import {
  bindForm,
  CheckField,
  FieldGroup,
  SelectField,
  TextField,
  type FieldBinding,
} from '../../actions/fields.tsx';
import { policyChoices as choices, policyFieldTexts, policyTexts as texts } from '../../texts/policy.ts';
import type { ClusterView } from './documents.ts';
import type { Policy, PolicyForm } from './policy-form.ts';

interface PolicyFieldsProps {
  readonly cluster: Pick<ClusterView, 'nodes' | 'storages'>;
  readonly form: PolicyForm;
  change(form: PolicyForm): void;
}

const zones = Intl.supportedValuesOf('timeZone');

export function PolicyFields({ cluster, form, change }: PolicyFieldsProps) {
  const bind = bindForm(form, change, policyFieldTexts);
  const selector = (prefix: 'templates.include' | 'templates.exclude') => (
    <div class="columns">
      <TextField {...bind(`${prefix}.names`)} />
      <TextField {...bind(`${prefix}.tags`)} />
      <TextField {...bind(`${prefix}.pools`)} />
      <TextField {...bind(`${prefix}.vmids`)} />
    </div>
  );
  return (
    <>
      <h2>{texts.groups.scope}</h2>
      <div class="columns">
        <SelectField {...bind('mode')} labels={choices.mode} />
        <CheckField {...bind('paused')} />
        <SelectField {...bind('templates.include')} labels={choices.templates} />
      </div>
      {form['templates.include'] === 'LISTED' && selector('templates.include')}
      <h3>{texts.groups.except}</h3>
      {selector('templates.exclude')}
      <div class="columns">
        <SelectField {...bind('nodes.include')} labels={choices.nodes} />
        {form['nodes.include'] === 'LISTED' && <TextField {...bind('nodes.include.names')} />}
        <TextField {...bind('nodes.exclude')} />
      </div>
      <h2>{texts.groups.replicas}</h2>
      <StorageField {...bind('storage')} cluster={cluster} />
      <div class="columns">
        <TextField {...bind('namePattern')} />
        <TextField {...bind('pool')} />
        <TextField {...bind('vmidRange.first')} inputMode="numeric" />
        <TextField {...bind('vmidRange.last')} inputMode="numeric" />
      </div>
      <div class="columns">
        <SelectField {...bind('tags')} labels={choices.tags} />
        {form.tags !== 'AS_COPIED' && <TextField {...bind('tags.add')} />}
        {form.tags === 'FOLLOW' && <TextField {...bind('tags.remove')} />}
      </div>
      <h2>{texts.groups.limits}</h2>
      <div class="columns">
        <TextField {...bind('limits.perCluster')} inputMode="numeric" />
        <TextField {...bind('limits.perSource')} inputMode="numeric" />
        <TextField {...bind('limits.perTarget')} inputMode="numeric" />
        <TextField {...bind('limits.perStorage')} inputMode="numeric" />
        <TextField {...bind('bandwidthLimit')} inputMode="numeric" />
      </div>
      <h2>{texts.groups.when}</h2>
      <div class="columns">
        <TextField {...bind('schedule')} />
        <TextField {...bind('timezone')} choices={zones} />
      </div>
      <QuietHoursField {...bind('quietHours')} />
      <h2>{texts.groups.rules}</h2>
      <div class="columns">
        <SelectField {...bind('outdated')} labels={choices.outdated} />
        <SelectField {...bind('orphans')} labels={choices.orphans} />
        <SelectField {...bind('sharedStorage')} labels={choices.sharedStorage} />
        <SelectField {...bind('fullCloneOnly')} labels={choices.fullCloneOnly} />
        <SelectField {...bind('sameName')} labels={choices.sameName} />
        <TextField {...bind('reservePercent')} inputMode="numeric" />
        <TextField {...bind('overcommit')} inputMode="decimal" />
      </div>
    </>
  );
}

interface StorageFieldProps extends FieldBinding<PolicyForm['storage']> {
  readonly cluster: Pick<ClusterView, 'nodes' | 'storages'>;
}

/** Renders an input for each node's target storage, and one more for the default storage. */
function StorageField({ cluster, value, change, ...groupProps }: StorageFieldProps) {
  const nodes = new Set(['*', ...cluster.nodes.map(({ name }) => name), ...value.map(({ node }) => node)]);
  const choose = (node: string, storage: string) => {
    const index = value.findIndex((choice) => choice.node === node);
    if (storage === '') change(value.toSpliced(index, 1));
    else if (index < 0) change([...value, { node, storage }]);
    else change(value.with(index, { node, storage }));
  };
  return (
    <FieldGroup {...groupProps}>
      <div class="columns">
        {[...nodes].map((node) => {
          const storages = cluster.storages.filter((storage) => node === '*' || storage.node === node);
          const index = value.findIndex((choice) => choice.node === node);
          return (
            <TextField
              key={node}
              name={`${groupProps.name}.${index}`}
              label={node === '*' ? texts.otherNodes : node}
              value={value[index]?.storage ?? ''}
              change={(storage) => choose(node, storage)}
              choices={[...new Set(storages.map(({ name }) => name))]}
            />
          );
        })}
      </div>
    </FieldGroup>
  );
}

type Hours = PolicyForm['quietHours'];

/** Renders the editor for quiet hours and a chart of the week. */
function QuietHoursField({ value, change, ...groupProps }: FieldBinding<Hours>) {
  const set = (index: number, changed: Partial<Hours[number]>) =>
    change(value.map((hours, other) => (other === index ? { ...hours, ...changed } : hours)));
  const add = () => change([...value, { from: '08:00', to: '18:00', days: [1, 2, 3, 4, 5] }]);
  return (
    <FieldGroup {...groupProps}>
      {value.map((hours, index) => (
        <div key={index} class="hours" role="group" aria-label={`${groupProps.label} ${index + 1}`}>
          {(['from', 'to'] as const).map((bound) => (
            <label key={bound}>
              {texts[bound]}{' '}
              <input
                type="time"
                value={hours[bound]}
                onInput={({ currentTarget }) => set(index, { [bound]: currentTarget.value })}
              />
            </label>
          ))}
          {weekDays.map((day) => (
            <label key={day} class="check" title={texts.weekdays[day]}>
              <input
                type="checkbox"
                aria-label={texts.weekdays[day]}
                checked={hours.days.includes(day)}
                onChange={() => set(index, { days: toggle(hours.days, day) })}
              />
              {texts.weekdays[day]?.slice(0, 2)}
            </label>
          ))}
          <button type="button" class="plain" onClick={() => change(value.toSpliced(index, 1))}>
            {texts.removeHours}
          </button>
        </div>
      ))}
      {value.length > 0 && <Week hours={value} />}
      <button type="button" onClick={add}>
        {texts.addHours}
      </button>
    </FieldGroup>
  );
}

function toggle(days: readonly number[], day: number): number[] {
  return days.includes(day)
    ? days.filter((other) => other !== day)
    : [...days, day].toSorted((a, b) => a - b);
}

/** Renders a 24-hour bar for each weekday with the quiet hours highlighted. */
function Week({ hours }: { hours: Hours }) {
  const week = layOutWeek(hours);
  const toPercent = (minutes: number) => `${(minutes / 14.4).toFixed(2)}%`;
  return (
    <ul class="week" aria-label={texts.week}>
      {weekDays.map((day, index) => {
        const segments = week[index] ?? [];
        const times = segments.map(({ from, to }) => `${formatMinutes(from)}–${formatMinutes(to)}`);
        const name = texts.weekdays[day] ?? '';
        return (
          <li key={day} title={texts.quiet(name, times)}>
            <span aria-hidden="true">{name.slice(0, 2)}</span>
            <span class="hidden">{texts.quiet(name, times)}</span>
            <span class="day">
              {segments.map(({ from, to }) => (
                <i
                  key={from}
                  style={{ insetInlineStart: toPercent(from), inlineSize: toPercent(to - from) }}
                />
              ))}
            </span>
          </li>
        );
      })}
    </ul>
  );
}

function formatMinutes(minutes: number): string {
  return [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0')).join(':');
}

type QuietHours = Policy['quietHours'][number];

/** A time range in minutes since midnight. */
export interface TimeRange {
  readonly from: number;
  readonly to: number;
}

/** Weekdays in display order, Monday first. Sunday is 0. */
const weekDays = [1, 2, 3, 4, 5, 6, 0] as const;

const midnight = 24 * 60;

/**
 * Returns the quiet hours of each day in `weekDays`. If a range ends at or before its start time, it
 * continues into the next day.
 */
export function layOutWeek(hours: readonly QuietHours[]): TimeRange[][] {
  return weekDays.map((day) =>
    hours.flatMap(({ from, to, days }) => {
      const [begin, end] = [toMinutes(from), toMinutes(to)];
      const wrapsMidnight = begin >= end;
      const today = days.includes(day) ? [{ from: begin, to: wrapsMidnight ? midnight : end }] : [];
      const before = wrapsMidnight && days.includes((day + 6) % 7) ? [{ from: 0, to: end }] : [];
      return [...before, ...today].filter((segment) => segment.from < segment.to);
    }),
  );
}

function toMinutes(time: string): number {
  const [hours, minutes] = time.split(':');
  return Number(hours) * 60 + Number(minutes);
}

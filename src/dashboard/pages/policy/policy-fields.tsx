import {
  bindForm,
  CheckField,
  FieldGroup,
  SelectField,
  TextField,
  type FieldBinding,
} from '../../actions/fields.tsx';
import { parseList } from '../../actions/input-parsers.ts';
import { Card } from '../../components/page.tsx';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { compareNames } from '../../texts/format.ts';
import type { ClusterView } from '../clusters/documents.ts';
import {
  hasIncludeList,
  outdatedLabels,
  policyFieldTexts,
  type Policy,
  type PolicyForm,
  type TagRule,
} from './policy-form.ts';
import '../clusters/clusters.css';

interface PolicyFieldsProps {
  readonly cluster: Pick<ClusterView, 'clusterId' | 'nodes' | 'storages'>;
  /** Whether the saved policy sets `paused`. If false, the form omits its pause control. */
  readonly isPausedByPolicy: boolean;
  readonly form: PolicyForm;
  change(form: PolicyForm): void;
}

const zones = Intl.supportedValuesOf('timeZone');

const modeLabels = {
  ALL_NODES: 'All templates',
  SELECTED: 'Selected templates',
  ON_DEMAND: 'On demand',
} satisfies Record<Policy['mode'], string>;

const tagRuleLabels = {
  AS_COPIED: 'New replicas inherit no tags',
  FOLLOW: 'Sync tags with the original template',
  OWN: 'Use only the tags added by this policy',
} satisfies Record<TagRule, string>;

const copyFromLabels = {
  ANY: 'Originals and replicas',
  ORIGINALS: 'Originals only',
} satisfies Record<Policy['copyFrom'], string>;

const sameNameLabels = {
  SEPARATE: 'Treat as separate templates',
  MERGE: 'Replicate the current one',
} satisfies Record<Policy['sameName'], string>;

export function PolicyFields({ cluster, isPausedByPolicy, form, change }: PolicyFieldsProps) {
  const bind = bindForm(form, change, policyFieldTexts);
  const nodes = cluster.nodes.map(({ name }) => name).sort(compareNames);
  return (
    <>
      <Card title="Scope">
        {isPausedByPolicy && <CheckField {...bind('paused')} />}
        <div class="columns">
          <SelectField {...bind('mode')} labels={modeLabels} />
          <SelectField {...bind('nodes.include')} labels={{ ALL: 'All', LISTED: 'Listed nodes only' }} />
        </div>
        {form['nodes.include'] === 'LISTED' && (
          <NamesField {...bind('nodes.include.names')} prompt="Add node" names={nodes} />
        )}
        <NamesField {...bind('nodes.exclude')} prompt="Add node" names={nodes} />
        <SelectionFields clusterId={cluster.clusterId} form={form} change={change} />
      </Card>
      <Card title="Schedule and bandwidth">
        <ScheduleFields form={form} change={change} />
      </Card>
      <details class="card">
        <summary>Replica storage, names and tags</summary>
        <StorageField {...bind('storage')} cluster={cluster} />
        <div class="columns">
          <TextField {...bind('namePattern')} />
          <TextField {...bind('pool')} />
          <TextField {...bind('vmidRange.first')} inputMode="numeric" />
          <TextField {...bind('vmidRange.last')} inputMode="numeric" />
        </div>
        <div class="columns">
          <SelectField {...bind('tags')} labels={tagRuleLabels} />
          <TextField {...bind('tags.add')} />
          {form.tags !== 'OWN' && <TextField {...bind('tags.remove')} />}
        </div>
      </details>
      <details class="card">
        <summary>Concurrency</summary>
        <div class="columns">
          <TextField {...bind('limits.perCluster')} inputMode="numeric" />
          <TextField {...bind('limits.perSource')} inputMode="numeric" />
          <TextField {...bind('limits.perTarget')} inputMode="numeric" />
          <TextField {...bind('limits.perStorage')} inputMode="numeric" />
        </div>
      </details>
      <details class="card">
        <summary>Advanced rules</summary>
        <div class="columns">
          <SelectField {...bind('outdated')} labels={outdatedLabels} />
          <SelectField {...bind('orphans')} labels={{ KEEP: 'Keep', REMOVE: 'Remove' }} />
          <SelectField {...bind('sharedStorage')} labels={{ REPLICATE: 'Replicate', SKIP: 'Skip' }} />
          <SelectField {...bind('fullCloneOnly')} labels={{ SKIP: 'Skip', REPLICATE: 'Replicate' }} />
          <SelectField {...bind('copyFrom')} labels={copyFromLabels} />
          <SelectField {...bind('sameName')} labels={sameNameLabels} />
          <TextField {...bind('keepPreviousDays')} inputMode="numeric" />
          <TextField {...bind('reservePercent')} inputMode="numeric" />
          <TextField {...bind('overcommit')} inputMode="decimal" />
        </div>
      </details>
    </>
  );
}

type FormPartProps = Pick<PolicyFieldsProps, 'form' | 'change'>;

const namesDocument = graphql(`
  query OriginalNames($clusterId: String!) {
    templates(
      first: 100
      orderBy: [{ field: NAME, direction: ASC }]
      where: { clusterId: { eq: $clusterId }, isReplica: { eq: false }, isClassTemplate: { eq: false } }
    ) {
      nodes {
        versionedName
      }
    }
  }
`);

const criteriaLabels = {
  'templates.include': 'Include by tag, pool or VMID',
  'templates.exclude': 'Exclude by tag, pool or VMID',
};

const templateModeLabels = {
  ALL: 'All',
  LISTED: 'Templates that match any of the criteria below',
} satisfies Record<PolicyForm['templates.include'], string>;

/** Renders the fields that include and exclude the templates of a cluster. */
function SelectionFields({ clusterId, form, change }: FormPartProps & { clusterId: string }) {
  const bind = bindForm(form, change, policyFieldTexts);
  const { data } = useQuery(namesDocument, { clusterId }, { kinds: [] });
  const names = data?.templates.nodes.map(({ versionedName }) => versionedName) ?? [];
  const renderSelector = (prefix: 'templates.include' | 'templates.exclude') => {
    const fields = [bind(`${prefix}.tags`), bind(`${prefix}.pools`), bind(`${prefix}.vmids`)];
    return (
      <>
        <NamesField {...bind(`${prefix}.names`)} prompt="Add template" names={names} />
        <details class="more-criteria">
          <summary>
            {criteriaLabels[prefix]}{' '}
            <strong>{fields.flatMap(({ value }) => parseList(value)).join(', ')}</strong>
          </summary>
          <div class="columns">
            {fields.map((field) => (
              <TextField key={field.name} {...field} />
            ))}
          </div>
        </details>
      </>
    );
  };
  return (
    <>
      {form.mode === 'ON_DEMAND' && (
        <SelectField {...bind('templates.include')} labels={templateModeLabels} />
      )}
      {hasIncludeList(form) && renderSelector('templates.include')}
      {renderSelector('templates.exclude')}
    </>
  );
}

const schedulePresets = {
  'Server default': '',
  'Every hour': '0 * * * *',
  'Daily at 02:00': '0 2 * * *',
  'Sundays at 02:00': '0 2 * * 0',
};

/** Renders the fields that control when and how fast templates are copied. */
function ScheduleFields({ form, change }: FormPartProps) {
  const bind = bindForm(form, change, policyFieldTexts);
  return (
    <>
      <PickerField {...bind('schedule')} prompt="Presets" options={schedulePresets} />
      <div class="columns">
        <TextField {...bind('timezone')} choices={zones} />
        <TextField {...bind('bandwidthLimit')} inputMode="decimal" />
      </div>
      <QuietHoursField {...bind('quietHours')} />
    </>
  );
}

interface PickerFieldProps extends FieldBinding<string> {
  readonly prompt: string;
  /** Maps the label of each option to the field value that it sets. */
  readonly options: Readonly<Record<string, string>>;
}

/** Renders a text field with a dropdown that fills it in. */
function PickerField({ prompt, options, ...field }: PickerFieldProps) {
  return (
    <div class="picker">
      <TextField {...field} />
      <select
        aria-label={prompt}
        value=""
        onChange={({ currentTarget }) => field.change(options[currentTarget.value] ?? field.value)}
      >
        <option value="">{prompt}</option>
        {Object.keys(options).map((label) => (
          <option key={label}>{label}</option>
        ))}
      </select>
    </div>
  );
}

/** Renders a list of name patterns with a dropdown that appends an existing name. */
function NamesField({ names, ...field }: Omit<PickerFieldProps, 'options'> & { names: readonly string[] }) {
  const listed = parseList(field.value);
  const unlisted = names.filter((name) => !listed.includes(name));
  return (
    <PickerField
      {...field}
      options={Object.fromEntries(unlisted.map((name) => [name, [...listed, name].join(', ')]))}
    />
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
              label={node === '*' ? 'All other nodes' : node}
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

const weekdayNames = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];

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
              {bound === 'from' ? 'From' : 'to'}{' '}
              <input
                type="time"
                value={hours[bound]}
                onInput={({ currentTarget }) => set(index, { [bound]: currentTarget.value })}
              />
            </label>
          ))}
          {weekDays.map((day) => (
            <label key={day} class="check" title={weekdayNames[day]}>
              <input
                type="checkbox"
                aria-label={weekdayNames[day]}
                checked={hours.days.includes(day)}
                onChange={() => set(index, { days: toggle(hours.days, day) })}
              />
              {weekdayNames[day]?.slice(0, 2)}
            </label>
          ))}
          <button type="button" class="plain" onClick={() => change(value.toSpliced(index, 1))}>
            Remove
          </button>
        </div>
      ))}
      {value.length > 0 && <Week hours={value} />}
      <button type="button" onClick={add}>
        Add quiet hours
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
    <ul class="week" aria-label="Weekly quiet hours">
      {weekDays.map((day, index) => {
        const segments = week[index] ?? [];
        const times = segments.map(({ from, to }) => `${formatMinutes(from)}–${formatMinutes(to)}`);
        const name = weekdayNames[day] ?? '';
        return (
          <li key={day} title={`${name}: ${times.join(', ') || 'none'}`}>
            <span aria-hidden="true">{name.slice(0, 2)}</span>
            <span class="hidden">
              {name}: {times.join(', ') || 'none'}
            </span>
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

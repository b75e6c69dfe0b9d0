import type { PolicyFault } from '../../features/replication/policy/check-policy.ts';
import { builder } from '../builder.ts';
import { OutdatedRule, policyFields } from '../policy-words.ts';
import { dropAllNulls, QuietHoursInput, TemplateSelectionInput } from './policy-input.ts';
import { MutationError, type UserErrorShape } from './user-error.ts';

const LinkNameChoiceInput = builder.inputType('LinkNameChoiceInput', {
  description: 'What a storage or bridge of the source is at the target.',
  fields: (t) => ({
    source: t.string({ required: true, description: 'Name at the source; `*` for all others.' }),
    target: t.string({ required: true, description: 'Name at the target.' }),
  }),
});

export const LinkRulesInput = builder.inputType('LinkRulesInput', {
  description: 'All rules of a link: what is absent has its default, whatever held before.',
  fields: (t) => ({
    paused: t.boolean({ description: 'Nothing is sent while true. Default false.' }),
    templates: t.field({
      type: TemplateSelectionInput,
      description: 'Which originals go over it; all when absent.',
    }),
    storage: t.field({
      type: [LinkNameChoiceInput],
      description: 'Where disks lie at the target; on a storage of the same name when absent.',
    }),
    bridge: t.field({
      type: [LinkNameChoiceInput],
      description: 'Which bridges cards are on; one of the same name when absent.',
    }),
    bandwidthLimit: t.int({ description: "KiB/s of one copy; Proxmox's own limits when absent." }),
    atOnce: t.int({ description: 'So many copies are under way at a time, 1 to 64. Default 2.' }),
    schedule: t.string({
      description:
        'Cron expression: the first run of the source after such a moment begins what there is to send; each run when absent.',
    }),
    quietHours: t.field({ type: [QuietHoursInput], description: policyFields.quietHours }),
    timezone: t.string({ description: `${policyFields.timezone} Default UTC.` }),
    outdated: t.field({ type: OutdatedRule, description: `${policyFields.outdated} Default REPLACE.` }),
  }),
});

type RulesInput = typeof LinkRulesInput.$inferInput;
type Choices = RulesInput['storage'];

const place = ['input', 'rules'];

/** The rules in the form of the clusters file, unchecked. @throws {MutationError} INVALID_INPUT: a name twice */
export function toWrittenRules({ storage, bridge, ...rest }: RulesInput): unknown {
  const names = { storage: toMap(storage, 'storage'), bridge: toMap(bridge, 'bridge') };
  return dropAllNulls({ ...rest, ...names });
}

function toMap(choices: Choices, key: string): Record<string, string> | undefined {
  if (!choices) return undefined;
  const map = new Map<string, string>();
  for (const [index, { source, target }] of choices.entries()) {
    const field = [...place, key, String(index), 'source'];
    if (map.has(source))
      throw new MutationError('INVALID_INPUT', `${source} is there twice: name it once`, field);
    map.set(source, target);
  }
  return Object.fromEntries(map);
}

/** What is wrong with rules as errors of the input that they came from. */
export function toRuleErrors(faults: readonly PolicyFault[]): UserErrorShape[] {
  return faults.map(({ path, message }) => {
    const [key] = path;
    const inside = key === 'storage' || key === 'bridge' ? [key] : path;
    return { code: 'INVALID_INPUT', field: [...place, ...inside], message };
  });
}

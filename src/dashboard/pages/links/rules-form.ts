import { parseInteger, parseList } from '../../actions/input-parsers.ts';
import { graphql, type FragmentOf } from '../../live/graphql.ts';
import { formatBandwidth, parseBandwidth, readSelection, toSelectionForm } from '../policy/policy-form.ts';

/** Selects every rule of a link. A rule missing from this fragment is lost when the form is saved. */
export const ruleFields = graphql(`
  fragment LinkRules on ClusterLink {
    templates {
      include {
        names
        tags
        pools
        vmids
      }
      exclude {
        names
        tags
        pools
        vmids
      }
    }
    storage {
      source
      target
    }
    bridge {
      source
      target
    }
    bandwidthLimit
    concurrency
    outdated
    paused
    schedule
    timezone
    quietHours {
      from
      to
      days
    }
  }
`);

export type Rules = FragmentOf<typeof ruleFields>;
type RulesInput = Required<ReturnType<typeof graphql.scalar<'LinkRulesInput'>>>;

export function toRulesForm(rules: Rules) {
  return {
    ...toSelectionForm(rules.templates),
    storage: formatMappings(rules.storage),
    bridge: formatMappings(rules.bridge),
    bandwidthLimit: formatBandwidth(rules.bandwidthLimit),
    concurrency: String(rules.concurrency),
    outdated: rules.outdated,
    paused: rules.paused,
    schedule: rules.schedule ?? '',
    timezone: rules.timezone,
    quietHours: [...rules.quietHours],
  } as const;
}

/** Converts form values to the mutation input. Validation is left to the server. */
export function toRulesInput(form: ReturnType<typeof toRulesForm>): RulesInput {
  return {
    templates: readSelection(form),
    storage: parseMappings(form.storage),
    bridge: parseMappings(form.bridge),
    bandwidthLimit: parseBandwidth(form.bandwidthLimit),
    concurrency: parseInteger(form.concurrency),
    outdated: form.outdated,
    paused: form.paused,
    schedule: form.schedule.trim() || null,
    timezone: form.timezone.trim(),
    quietHours: [...form.quietHours],
  };
}

function formatMappings(mappings: Rules['storage']): string {
  return mappings.map(({ source, target }) => `${source}=${target}`).join(', ');
}

function parseMappings(text: string): Rules['storage'] {
  return parseList(text.replaceAll(/\s*=\s*/g, '=')).map((pair) => {
    const [source = '', ...target] = pair.split('=');
    return { source, target: target.join('=') };
  });
}

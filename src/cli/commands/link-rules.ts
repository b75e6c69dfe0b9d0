import type { Command } from 'commander';
import { stringify } from 'yaml';
import { linkRulesSchema } from '../../features/links/index.ts';
import { dropAllNulls } from '../../lib/validation.ts';
import { mutate, type ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/connection.ts';
import { graphql, mutation } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { styled } from '../output/text.ts';
import { writeBlocks, writeJson } from '../output/writer.ts';
import { editRules, selectFields, toEnumValue } from '../rules.ts';
import { describeLinkPlan, formatLinkName, linkPlanFields } from './link-plan.ts';

interface RulesOptions extends ApiOptions {
  readonly file?: string;
  readonly dryRun?: boolean;
}

interface RulesRequest {
  readonly api: ApiClient;
  readonly link: { readonly fromClusterId: string; readonly toClusterId: string };
  readonly changes: readonly string[];
  readonly options: RulesOptions;
}

const rulesFormat = {
  schema: linkRulesSchema,
  subject: 'link rules',
  guide: 'docs/reference/links.md',
};

const examples = `
Values are YAML. An empty value restores the default.

Examples:
  template-hub link rules set lab edge paused=true
  template-hub link rules set lab edge storage=ceph bandwidthLimit=51200 --dry-run
`;

export function registerLinkRules(parent: Command, context: CliContext): void {
  const group = parent.command('rules').description("show, set or reset a link's transfer rules");
  const define = (name: string, run: (request: RulesRequest, context: CliContext) => Promise<void>) => {
    const command = group
      .command(name)
      .argument('<from>', 'source cluster ID')
      .argument('<to>', 'target cluster ID');
    return addApiOptions(command).action((fromClusterId: string, toClusterId: string) => {
      const options = command.opts<RulesOptions>();
      const request = { link: { fromClusterId, toClusterId }, changes: command.args.slice(2), options };
      return withApi(options, { ...context, needsClusters: true }, (api) =>
        run({ ...request, api }, context),
      );
    });
  };
  define('show', printRules).description('show the effective transfer rules');
  define('set', setRules)
    .description('save transfer rules that override the rules in the clusters file')
    .argument('[change...]', 'key=value changes to the current rules')
    .option('--file <path>', 'replace all rules with the contents of this file')
    .option('--dry-run', 'show the resulting transfers without saving the rules')
    .addHelpText('after', examples);
  define('reset', resetRules).description('revert to the rules in the clusters file');
}

// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- gql.tada needs a literal type; zod validates these fields.
const ruleSelection = selectFields(
  linkRulesSchema.omit({ storage: true, bridge: true, outdated: true }),
) as '';

const rulesDocument = graphql(
  `{ links { fromClusterId toClusterId storedAt outdated storage { source target } bridge { source target } ${ruleSelection} } }` as const,
);

/** Fetches a link's effective rules in the format of the clusters file. */
async function fetchRules({ api, link }: RulesRequest) {
  const { links } = await api.request(rulesDocument, {});
  const name = formatLinkName(link);
  const found = links.find((candidate) => formatLinkName(candidate) === name);
  if (!found)
    throw new CommandFailed('CLUSTER_NOT_FOUND', `Link ${name} not found. See: template-hub link list`);
  const { fromClusterId, toClusterId, storedAt, storage, bridge, outdated, ...rest } = found;
  const rules = { ...rest, storage: toMap(storage), bridge: toMap(bridge), outdated: outdated.toLowerCase() };
  return { fromClusterId, toClusterId, storedAt, rules: linkRulesSchema.parse(dropAllNulls(rules)) };
}

function toMap(mappings: readonly { source: string; target: string }[]): Record<string, string> {
  return Object.fromEntries(mappings.map(({ source, target }) => [source, target]));
}

function toMappings(map: Readonly<Record<string, string>>) {
  return Object.entries(map).map(([source, target]) => ({ source, target }));
}

async function printRules(request: RulesRequest, context: CliContext): Promise<void> {
  const view = await fetchRules(request);
  if (request.options.json) return writeJson(context.stdout, view);
  const lines = stringify(view.rules).trimEnd().split('\n');
  writeBlocks(context, [
    [styled('bold', formatLinkName(view)), view.storedAt === null ? ': from the clusters file' : ': saved'],
    ...lines.map((line) => `  ${line}`),
  ]);
}

const setDocument = graphql(mutation('setLinkRules', 'plan { ...LinkPlanFields }'), [linkPlanFields]);

async function setRules(request: RulesRequest, context: CliContext): Promise<void> {
  const { api, link, changes, options } = request;
  const { rules: current } = await fetchRules(request);
  const edited = await editRules(rulesFormat, { current, changes, file: options.file }, context);
  const rules = {
    ...edited,
    storage: toMappings(edited.storage),
    bridge: toMappings(edited.bridge),
    outdated: toEnumValue(edited.outdated),
  };
  const { plan } = await mutate(api, setDocument, { ...link, rules, dryRun: options.dryRun });
  if (!plan) return printRules(request, context);
  if (options.json) return writeJson(context.stdout, { ...link, rules: edited, plan });
  writeBlocks(context, [...describeLinkPlan(plan, false), 'Nothing was saved (--dry-run).']);
}

const resetDocument = graphql(mutation('resetLinkRules', '__typename'));

async function resetRules(request: RulesRequest, context: CliContext): Promise<void> {
  await mutate(request.api, resetDocument, request.link);
  await printRules(request, context);
}

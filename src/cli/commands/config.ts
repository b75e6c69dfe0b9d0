import type { Command } from 'commander';
import type { Config } from '../../config/config.ts';
import {
  buildableFamilySchema,
  familySchema,
  formatFamily,
  hideCloudConfig,
  listSourceWarnings,
} from '../../features/families/index.ts';
import { listOverrideWarnings } from '../../features/replication/index.ts';
import { formatEndpoint, listEndpoints } from '../../lib/endpoint.ts';
import { redactUrl } from '../../lib/url-redaction.ts';
import type { CliContext } from '../context.ts';
import { noClustersError } from '../errors.ts';
import { formatExamples } from '../help.ts';
import { pluralize } from '../output/format.ts';
import { writeJson, writeLine } from '../output/writer.ts';
import { addStoreOptions, loadSettings, type SettingOptions } from '../settings.ts';
import { createStoreReader, readStoredPolicies } from './doctor.ts';

export function registerConfig(group: Command, context: CliContext): void {
  const check = group
    .command('check')
    .description('validate the environment and the clusters file')
    .addHelpText('after', formatExamples('config check', 'config check --clusters new-clusters.yaml'));
  addStoreOptions(check)
    .option('--json', 'print JSON')
    .action((options: SettingOptions) => checkConfig(options, context));
  const print = group.command('print').description('print the effective configuration with secrets redacted');
  addStoreOptions(print)
    .option('--json', 'print JSON')
    .action((options: SettingOptions) => printConfig(options, context));
}

async function checkConfig(options: SettingOptions, context: CliContext): Promise<void> {
  const config = loadSettings(context, options, buildableFamilySchema);
  const { clusters } = config;
  const hasPolicies = clusters.some(({ replication }) => replication !== undefined);
  const stored = hasPolicies
    ? await readStoredPolicies(createStoreReader(config, context.folder))
    : undefined;
  const warnings = [
    ...config.warnings,
    ...clusters.flatMap((cluster) => listOverrideWarnings(cluster, stored?.get(cluster.id))),
    ...(config.families ?? []).flatMap((family) => {
      const { name, source } = familySchema.parse(family);
      return source ? listSourceWarnings(source).map((warning) => `family ${name}: source.${warning}`) : [];
    }),
  ];
  if (options.json) {
    writeJson(context.stdout, { clusters: clusters.length, warnings });
    return;
  }
  for (const warning of warnings) writeLine(context.stdout, `warning: ${warning}`);
  if (clusters.length === 0) writeLine(context.stdout, `warning: ${noClustersError().message}`);
  writeLine(context.stdout, `Configuration is valid: ${pluralize(clusters.length, 'cluster')}.`);
}

function printConfig(options: SettingOptions, context: CliContext): void {
  const config = loadSettings(context, options);
  const redacted = {
    ...config,
    findFileChanges: undefined,
    databaseUrl: redactUrl(config.databaseUrl),
    families: config.families?.map((family): unknown =>
      JSON.parse(formatFamily(hideCloudConfig(familySchema.parse(family)))),
    ),
  };
  if (options.json) {
    writeJson(context.stdout, redacted);
    return;
  }
  for (const line of describeConfig(redacted)) writeLine(context.stdout, line);
}

function describeConfig(config: Config): string[] {
  const { clusters, warnings, log, ...plain } = config;
  const settings = Object.entries({ ...plain, logLevel: log.level, logFormat: log.format });
  return [
    ...settings
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => `${name.padEnd(20)} ${formatValue(value)}`),
    ...clusters.map(({ id, user, token, tls, ...hosts }) => {
      const endpoints = listEndpoints(hosts).map(formatEndpoint).join(', ');
      const login = token ? 'token ***' : `user ${user ?? ''}`;
      return `cluster ${id.padEnd(12)} ${endpoints}, ${login}, tls ${tls.mode}`;
    }),
    ...warnings.map((warning) => `warning: ${warning}`),
  ];
}

function formatValue(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value).replace(/^"(\*\*\*)"$/, '$1');
}

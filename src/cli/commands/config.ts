import type { Command } from 'commander';
import type { Config } from '../../config/config.ts';
import { formatEndpoint } from '../../lib/endpoint.ts';
import { redactUrl } from '../../lib/url-redaction.ts';
import type { CliContext } from '../context.ts';
import { noClustersError } from '../errors.ts';
import { pluralize } from '../output/format.ts';
import { writeJson, writeLine } from '../output/writer.ts';
import { addStoreOptions, loadSettings, type SettingOptions } from '../settings.ts';

interface ConfigOptions extends SettingOptions {
  readonly json?: boolean;
}

/** `hub config …`: what the configuration says. */
export function registerConfig(program: Command, surroundings: CliContext): void {
  const group = program.command('config').description('what the configuration says');
  const check = group.command('check').description('check environment and clusters file, all faults at once');
  addStoreOptions(check)
    .option('--json', 'print JSON')
    .action((options: ConfigOptions) => checkConfig(options, surroundings));
  const print = group.command('print').description('show what is in force, secrets as ***');
  addStoreOptions(print)
    .option('--json', 'print JSON')
    .action((options: ConfigOptions) => printConfig(options, surroundings));
}

function checkConfig(options: ConfigOptions, surroundings: CliContext): void {
  const { clusters, warnings } = loadSettings(surroundings, options);
  if (options.json) return writeJson(surroundings.stdout, { clusters: clusters.length, warnings });
  for (const warning of warnings) writeLine(surroundings.stdout, `warning: ${warning}`);
  if (clusters.length === 0) writeLine(surroundings.stdout, `warning: ${noClustersError().message}`);
  writeLine(surroundings.stdout, `The configuration holds: ${pluralize(clusters.length, 'cluster')}.`);
}

function printConfig(options: ConfigOptions, surroundings: CliContext): void {
  const config = loadSettings(surroundings, options);
  const { databaseUrl, databaseReadUrl } = config;
  const shown = {
    ...config,
    databaseUrl: redactUrl(databaseUrl),
    databaseReadUrl: databaseReadUrl && redactUrl(databaseReadUrl),
  };
  if (options.json) return writeJson(surroundings.stdout, shown);
  for (const line of describeConfig(shown)) writeLine(surroundings.stdout, line);
}

function describeConfig(config: Config): string[] {
  const { clusters, warnings, log, ...plain } = config;
  const settings = Object.entries({ ...plain, logLevel: log.level, logFormat: log.format });
  return [
    ...settings
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => `${name.padEnd(20)} ${formatValue(value)}`),
    ...clusters.map(({ id, host, port, alternatives = [], user, token, tls }) => {
      const places = [{ host, port }, ...alternatives].map(formatEndpoint).join(', ');
      const login = token ? 'token ***' : `user ${user ?? ''}`;
      return `cluster ${id.padEnd(12)} ${places}, ${login}, tls ${tls.mode}`;
    }),
    ...warnings.map((warning) => `warning: ${warning}`),
  ];
}

/** A setting as one word where it is one; secrets show themselves as `***`. */
function formatValue(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value).replace(/^"(\*\*\*)"$/, '$1');
}

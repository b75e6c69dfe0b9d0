import { z } from 'zod';
import { HubError } from '../lib/hub-error.ts';
import { didYouMean } from '../lib/suggestions.ts';

/** One thing that is wrong with the configuration. */
export interface ConfigFault {
  /** Where: a variable's name, or a place in a file such as `clusters.json: [1].host`. */
  readonly where: string;
  /** What is wrong and what to do. */
  readonly message: string;
}

/** The configuration does not hold; carries everything that was found, not the first fault only. */
export class ConfigError extends HubError {
  readonly faults: readonly ConfigFault[];
  /** What is allowed, but may be a mistake all the same: a key that is not known, for instance. */
  readonly warnings: readonly string[];

  constructor(faults: readonly ConfigFault[], warnings: readonly string[] = []) {
    const lines = [
      `The configuration has ${count(faults, 'fault')}:`,
      ...faults.map((fault) => `  ${fault.where}: ${fault.message}`),
      ...(warnings.length > 0 ? [`and ${count(warnings, 'warning')}:`] : []),
      ...warnings.map((warning) => `  ${warning}`),
    ];
    super('CONFIG_INVALID', lines.join('\n'));
    this.faults = faults;
    this.warnings = warnings;
  }
}

function count(list: readonly unknown[], word: string): string {
  return list.length === 1 ? `1 ${word}` : `${list.length} ${word}s`;
}

/** Where an issue's faults are told, and the schema that knows which keys there could be. */
export interface IssueContext {
  readonly schema: z.ZodType;
  /** Names a place, keys joined by dots, in messages. */
  readonly where: (path: string) => string;
}

/** What a schema found, as faults: each unknown key is one of its own, with the key that was probably meant. */
export function toConfigIssues(error: z.ZodError, { schema, where }: IssueContext): ConfigFault[] {
  return error.issues.flatMap((issue) => {
    const path = issue.path.map(String);
    if (issue.code !== 'unrecognized_keys')
      return [{ where: where(path.join('.')), message: describeIssue(issue.message) }];
    const known = listKeys(schema, path);
    return issue.keys.map((key) => ({
      where: where([...path, redactKey(key)].join('.')),
      message: `is not known${didYouMean(key, known)}`,
    }));
  });
}

/** A key as it is written when it is a word: anything else may be a secret that slipped out of its place. */
function redactKey(key: string): string {
  return /^[A-Za-z_]{1,24}$/.test(key) ? key : '<a key>';
}

function describeIssue(message: string): string {
  return message.startsWith('Invalid input') ? `must be there and fit: ${message}` : message;
}

const nodeSchema = z.looseObject({
  properties: z.record(z.string(), z.unknown()).optional(),
  additionalProperties: z.unknown().optional(),
  items: z.unknown().optional(),
});

/** The keys that a schema has at a path. */
function listKeys(schema: z.ZodType, path: readonly string[]): string[] {
  let node: unknown = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' });
  for (const key of path) {
    const { properties, additionalProperties, items } = nodeSchema.parse(node ?? {});
    node = properties?.[key] ?? items ?? additionalProperties;
  }
  return Object.keys(nodeSchema.safeParse(node).data?.properties ?? {});
}

import { z } from 'zod';
import { HubError } from '../lib/hub-error.ts';
import { didYouMean } from '../lib/suggestions.ts';

export interface ConfigIssue {
  /** The location of the issue: a variable name or a path such as `clusters.json: [1].host`. */
  readonly where: string;
  /** The problem and how to fix it. */
  readonly message: string;
  /** Whether a file could not be read for lack of permission. The error is not kept, because its path may be a secret. */
  readonly isDenied?: boolean;
}

/** Thrown when the configuration is invalid. Lists every issue, not only the first. */
export class ConfigError extends HubError {
  readonly issues: readonly ConfigIssue[];
  /** Non-fatal problems, such as unknown keys. */
  readonly warnings: readonly string[];

  constructor(issues: readonly ConfigIssue[], warnings: readonly string[] = []) {
    const lines = [
      `The configuration has ${count(issues, 'error')}:`,
      ...issues.map((issue) => `  ${issue.where}: ${issue.message}`),
      ...(warnings.length > 0 ? [`and ${count(warnings, 'warning')}:`] : []),
      ...warnings.map((warning) => `  ${warning}`),
    ];
    super('CONFIG_INVALID', lines.join('\n'));
    this.issues = issues;
    this.warnings = warnings;
  }
}

function count(list: readonly unknown[], word: string): string {
  return list.length === 1 ? `1 ${word}` : `${list.length} ${word}s`;
}

export interface IssueContext {
  readonly schema: z.ZodType;
  /** Formats a dotted key path as a location for error messages. */
  readonly where: (path: string) => string;
}

/** Converts a zod error to configuration issues, with a spelling suggestion for each unknown key. */
export function toConfigIssues(error: z.ZodError, { schema, where }: IssueContext): ConfigIssue[] {
  return error.issues.flatMap((issue) => {
    const path = issue.path.map(String);
    if (issue.code !== 'unrecognized_keys')
      return [{ where: where(path.join('.')), message: describeIssue(issue.message) }];
    const validKeys = listKeys(schema, path);
    return issue.keys.map((key) => ({
      where: where([...path, redactKey(key)].join('.')),
      message: `is not recognized${didYouMean(key, validKeys)}`,
    }));
  });
}

/** Hides a key that does not look like an identifier, because it could be a misplaced secret. */
function redactKey(key: string): string {
  return /^[A-Za-z_]{1,24}$/.test(key) ? key : '<a key>';
}

function describeIssue(message: string): string {
  return message.startsWith('Invalid input') ? `is missing or invalid: ${message}` : message;
}

const nodeSchema = z.looseObject({
  properties: z.record(z.string(), z.unknown()).optional(),
  additionalProperties: z.unknown().optional(),
  items: z.unknown().optional(),
});

/** Lists the keys that a schema accepts at a path. */
function listKeys(schema: z.ZodType, path: readonly string[]): string[] {
  let node: unknown = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' });
  for (const key of path) {
    const { properties, additionalProperties, items } = nodeSchema.parse(node ?? {});
    node = properties?.[key] ?? items ?? additionalProperties;
  }
  return Object.keys(nodeSchema.safeParse(node).data?.properties ?? {});
}

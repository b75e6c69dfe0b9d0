import { HubError } from '../lib/hub-error.ts';

export interface ConfigIssue {
  /** The location of the issue: a variable name or a path such as `clusters.json: line 9: [1].host`. */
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

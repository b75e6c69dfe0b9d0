import type { Environment } from '../config/environment.ts';
import { ConfigError } from '../config/errors.ts';
import { describeDataOwner } from '../lib/data-owner.ts';
import { isAccessDenied } from '../lib/hub-error.ts';

/** Returns the advice for a "permission denied", one line each, or nothing for any other error. */
export function adviseOnAccess(error: unknown, environment: Environment): string[] {
  const isDenied =
    error instanceof ConfigError ? error.issues.some((issue) => issue.isDenied) : isAccessDenied(error);
  if (!isDenied) return [];
  // The package's launcher sets both variables.
  const { SERVICE_USER: user, SERVICE_ENVIRONMENT_FILE: isPackaged } = environment;
  if (user) return [`The service runs as the user ${user}. Give that user access.`];
  if (isPackaged && process.getuid?.()) return ['Run the command as root or with sudo.'];
  const owner = describeDataOwner();
  return owner ? [owner] : [];
}

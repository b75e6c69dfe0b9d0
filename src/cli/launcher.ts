/**
 * `launcher.cjs <script> [arguments]`: runs a script with the settings of the Debian package's service. It restarts Node
 * in place, because Node reads variables such as NODE_EXTRA_CA_CERTS only when it starts.
 */
import { describeError } from '../lib/hub-error.ts';
import { readServiceEnvironment } from './service-environment.ts';

try {
  const { execPath, argv, env } = process;
  process.execve?.(execPath, [execPath, ...argv.slice(2)], readServiceEnvironment(env));
} catch (error) {
  process.stderr.write(`${describeError(error)}\n`);
  process.exitCode = 1;
}

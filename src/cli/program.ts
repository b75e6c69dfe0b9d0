import { Command } from 'commander';
import manifest from '../../package.json' with { type: 'json' };
import { registerBackup } from './commands/backup.ts';
import { registerImport } from './commands/import.ts';
import { registerClass } from './commands/class.ts';
import { registerCluster } from './commands/cluster.ts';
import { registerCompletion } from './commands/completion.ts';
import { registerConfig } from './commands/config.ts';
import { registerDb } from './commands/db-copy.ts';
import { registerDoctor } from './commands/doctor.ts';
import { registerFamily } from './commands/family.ts';
import { registerLink } from './commands/link.ts';
import { registerMigrate } from './commands/migrate.ts';
import { registerReplicate } from './commands/replicate.ts';
import { registerRestore } from './commands/restore.ts';
import { registerScan } from './commands/scan.ts';
import { registerSecret } from './commands/secret.ts';
import { registerServe } from './commands/serve.ts';
import { registerServers } from './commands/servers.ts';
import { registerStats } from './commands/stats.ts';
import { registerTemplate } from './commands/template.ts';
import { registerAudit } from './commands/audit.ts';
import { registerToken } from './commands/token.ts';
import { registerWebhook } from './commands/webhook.ts';
import { registerDemo } from './demo/demo.ts';
import { registerSimulator } from './demo/simulator.ts';
import { nameCommands } from '../telemetry/own-command.ts';
import type { Surroundings } from './surroundings.ts';

/** In the order of the help. */
const commands = [
  registerServe,
  registerDemo,
  registerSimulator,
  registerMigrate,
  registerImport,
  registerScan,
  registerTemplate,
  registerFamily,
  registerStats,
  registerReplicate,
  registerLink,
  registerClass,
  registerCluster,
  registerServers,
  registerWebhook,
  registerToken,
  registerSecret,
  registerAudit,
  registerBackup,
  registerRestore,
  registerDb,
  registerDoctor,
  registerConfig,
  registerCompletion,
];

/** The whole command line. */
export function createProgram(surroundings: Surroundings): Command {
  const program = new Command(surroundings.stdout.ownCommand ?? 'hub')
    .description('Knows where every Proxmox VE template is, and keeps each one where it should be.')
    .version(manifest.version)
    .configureOutput({
      writeOut: (text) => surroundings.stdout.write(nameCommands(text, surroundings.stdout)),
      writeErr: (text) => surroundings.stderr.write(nameCommands(text, surroundings.stderr)),
      getOutHelpWidth: () => Math.min(80, surroundings.stdout.columns ?? 80),
      getErrHelpWidth: () => Math.min(80, surroundings.stderr.columns ?? 80),
    })
    .configureHelp({ minWidthToWrap: 30 })
    .showHelpAfterError('(add --help for help)')
    .exitOverride();
  for (const register of commands) register(program, surroundings);
  return program;
}

import type { Command } from 'commander';
import type { CliContext } from '../context.ts';

interface CommandEntry {
  readonly name: string;
  readonly description: string;
  /** Imports the function that adds the command's options, action and subcommands. */
  load(): Promise<(command: Command, context: CliContext) => void>;
}

/** The top-level commands by heading, in the order shown by `--help`. */
export const commandGroups: Readonly<Record<string, readonly CommandEntry[]>> = {
  'Everyday commands': [
    {
      name: 'serve',
      description: 'start the API server and background replication',
      load: async () => (await import('./serve.ts')).registerServe,
    },
    {
      name: 'status',
      description: 'list what is blocked, outdated, unverified or pending',
      load: async () => (await import('./status.ts')).registerStatus,
    },
    {
      name: 'template',
      description: 'list and inspect templates, or look up the VMID to clone from',
      load: async () => (await import('./templates.ts')).registerTemplate,
    },
    {
      name: 'stats',
      description: 'show template counts by type and node',
      load: async () => (await import('./stats.ts')).registerStats,
    },
    {
      name: 'replicate',
      description: 'plan, run and manage replication',
      load: async () => (await import('./replication/command.ts')).registerReplicate,
    },
    {
      name: 'scan',
      description: 'scan clusters and update the inventory',
      load: async () => (await import('./clusters/scan.ts')).registerScan,
    },
  ],
  'Getting started': [
    {
      name: 'demo',
      description: 'run a demo with two simulated clusters',
      load: async () => (await import('./demo/command.ts')).registerDemo,
    },
    {
      name: 'init',
      description: 'connect a Proxmox VE cluster with a guided setup',
      load: async () => (await import('./init/command.ts')).registerInit,
    },
    {
      name: 'import',
      description: 'import a legacy database (lab_portal.db)',
      load: async () => (await import('./legacy-import.ts')).registerImport,
    },
    {
      name: 'completion',
      description: 'print a shell completion script',
      load: async () => (await import('./completion.ts')).registerCompletion,
    },
  ],
  'Images, classes and clusters': [
    {
      name: 'family',
      description: 'manage template families, versions and channels',
      load: async () => (await import('./families/command.ts')).registerFamily,
    },
    {
      name: 'class',
      description: 'manage classes of teacher and student VMs',
      load: async () => (await import('./classes/command.ts')).registerClass,
    },
    {
      name: 'cluster',
      description: 'list clusters, test connections and pin TLS certificates',
      load: async () => (await import('./clusters/command.ts')).registerCluster,
    },
    {
      name: 'link',
      description: 'manage cross-cluster replication links',
      load: async () => (await import('./links.ts')).registerLink,
    },
    {
      name: 'removal',
      description: 'review and approve automatic removals',
      load: async () => (await import('./removals.ts')).registerRemoval,
    },
  ],
  Troubleshooting: [
    {
      name: 'doctor',
      description: 'diagnose problems and suggest fixes',
      load: async () => (await import('./doctor.ts')).registerDoctor,
    },
    {
      name: 'problem',
      description: 'acknowledge the problems that "template-hub status" lists',
      load: async () => (await import('./problems.ts')).registerProblem,
    },
    {
      name: 'config',
      description: 'validate or print the configuration',
      load: async () => (await import('./config.ts')).registerConfig,
    },
    {
      name: 'audit',
      description: 'show the audit log, newest first',
      load: async () => (await import('./audit.ts')).registerAudit,
    },
  ],
  Administration: [
    {
      name: 'token',
      description: 'manage API tokens',
      load: async () => (await import('./tokens.ts')).registerToken,
    },
    {
      name: 'webhook',
      description: 'manage webhooks',
      load: async () => (await import('./webhooks.ts')).registerWebhook,
    },
  ],
  Maintenance: [
    {
      name: 'backup',
      description: 'back up the database, even while a server is running',
      load: async () => (await import('./database/backup.ts')).registerBackup,
    },
    {
      name: 'restore',
      description: 'restore a backup, keeping the old database file',
      load: async () => (await import('./database/backup.ts')).registerRestore,
    },
    {
      name: 'db',
      description: 'copy data between SQLite and PostgreSQL',
      load: async () => (await import('./database/copy.ts')).registerDb,
    },
    {
      name: 'secret',
      description: 'manage the encryption key for stored secrets',
      load: async () => (await import('./database/secret.ts')).registerSecret,
    },
    {
      name: 'migrate',
      description: 'migrate the database, then scan and replicate',
      load: async () => (await import('./migrate.ts')).registerMigrate,
    },
    {
      name: 'servers',
      description: 'list running Template Hub servers and their configured clusters',
      load: async () => (await import('./servers.ts')).registerServers,
    },
    {
      name: 'simulator',
      description: 'run a local Proxmox VE API simulator and a Debian 13 image mirror',
      load: async () => (await import('./demo/simulator.ts')).registerSimulator,
    },
  ],
};

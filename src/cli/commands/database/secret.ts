import type { Command } from 'commander';
import { loadStoreConfig } from '../../../config/loader.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { pluralize } from '../../output/format.ts';
import { writeJson, writeLine } from '../../output/writer.ts';
import { addStoreOptions, overrideEnvironment, type SettingOptions } from '../../settings.ts';

const rotateHelp = `
The key file next to a SQLite database is rotated automatically. If you use
SECRET_KEY, set it to the new key and SECRET_KEY_PREVIOUS to the old key, run
this command, and restart the servers with both. Then remove the old key.
`;

export function registerSecret(group: Command, context: CliContext): void {
  const rotate = group
    .command('rotate')
    .description('re-encrypt stored secrets with a new key')
    .option('--json', 'print JSON')
    .addHelpText('after', rotateHelp);
  addStoreOptions(rotate).action((options: SettingOptions) => rotateKey(options, context));
}

async function rotateKey(options: SettingOptions, context: CliContext): Promise<void> {
  const environment = overrideEnvironment(context.environment, options);
  const { folder, stdout } = context;
  const { databaseUrl, secretKeys } = loadStoreConfig({ environment, folder });
  if (secretKeys.length === 1)
    throw new CommandFailed(
      'PREVIOUS_KEY_MISSING',
      'SECRET_KEY_PREVIOUS is not set. Set it to the old value of SECRET_KEY.',
    );
  const { openStore } = await import('../../../store/store.ts');
  const { encryptWebhookSecrets } = await import('../../../webhooks/secrets.ts');
  const keys = secretKeys.map((key) => key.reveal());
  const store = await openStore({ url: databaseUrl, folder, mustExist: true, secretKeys: keys });
  try {
    if (!store.vault.canEncrypt)
      throw new CommandFailed(
        'NO_KEY',
        'No encryption key is configured. Set SECRET_KEY (openssl rand -hex 32).',
      );
    store.vault.rotate?.();
    const { sealed, unreadable } = await encryptWebhookSecrets(store);
    if (options.json) writeJson(stdout, { sealed, unreadable });
    else writeLine(stdout, `Encrypted ${pluralize(sealed, 'secret')} with the new key.`);
    if (unreadable.length > 0) throw undecryptableSecretsError(unreadable);
  } finally {
    await store.close();
  }
}

function undecryptableSecretsError(ids: readonly number[]): CommandFailed {
  const message = `No configured key can decrypt the secrets of webhooks ${ids.join(', ')}. Set new secrets with: template-hub webhook update <id> --secret-file <path>`;
  return new CommandFailed('SECRET_KEY_MISSING', message);
}

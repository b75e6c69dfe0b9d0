import type { Log } from '../lib/log.ts';
import { tryDecrypt } from '../lib/vault.ts';
import type { Store } from '../store/store.ts';

export interface SecretEncryptionResult {
  /** Number of secrets that were encrypted or re-encrypted. */
  readonly sealed: number;
  /** IDs of the webhooks whose secrets cannot be decrypted. */
  readonly unreadable: readonly number[];
}

/**
 * Encrypts webhook secrets with the current key if they are in plaintext or use a previous key. Then erases
 * the old values from the database file.
 */
export async function encryptWebhookSecrets(store: Store): Promise<SecretEncryptionResult> {
  const { prisma, vault } = store;
  const unreadable: number[] = [];
  if (!vault.canEncrypt) return { sealed: 0, unreadable };
  const webhooks = await prisma.webhook.findMany({ select: { id: true, secret: true } });
  let sealed = 0;
  for (const { id, secret } of webhooks) {
    if (vault.isCurrent(secret)) continue;
    const plaintext = tryDecrypt(vault, secret);
    if (plaintext === undefined) {
      unreadable.push(id);
      continue;
    }
    // Skip a secret that was replaced concurrently, because the new one is already encrypted.
    const changed = await prisma.webhook.updateMany({
      where: { id, secret },
      data: { secret: vault.encrypt(plaintext) },
    });
    sealed += changed.count;
  }
  if (sealed > 0) await store.wipe();
  return { sealed, unreadable };
}

/** Encrypts webhook secrets and warns about any that remain unreadable or in plaintext. */
export async function encryptWebhookSecretsAtStartup(
  store: Store,
  logger: Log<'info' | 'warn'>,
): Promise<void> {
  const { sealed, unreadable } = await encryptWebhookSecrets(store);
  if (sealed > 0) logger.info({ webhooks: sealed }, 'Encrypted webhook secrets with the current key');
  if (unreadable.length > 0) logger.warn({ webhooks: unreadable }, unreadableWarning);
  if (!store.vault.canEncrypt && (await store.prisma.webhook.count()) > 0) logger.warn({}, plaintextWarning);
}

const unreadableWarning =
  'Cannot decrypt webhook secrets that were encrypted with a different key. Set SECRET_KEY_PREVIOUS to that key, or set new secrets on the webhooks';
const plaintextWarning =
  'An older version of Template Hub stored webhook secrets in plaintext. To encrypt them, generate a key with "openssl rand -hex 32" and set SECRET_KEY to that key on every server';

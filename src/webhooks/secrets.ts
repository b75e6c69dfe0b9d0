import { SecretKeyError } from '../lib/vault.ts';
import type { Store } from '../store/store.ts';

/** What became of the secrets in the store. */
export interface SecretEncryptionResult {
  /** How many were sealed now: they were in the clear, or sealed with a former key. */
  readonly sealed: number;
  /** Ids of the webhooks whose secret cannot be opened. */
  readonly unreadable: readonly number[];
}

/** Seals the secrets of webhooks that are in the clear or sealed with a former key. The clear text is wiped out. */
export async function encryptWebhookSecrets(store: Store): Promise<SecretEncryptionResult> {
  const { prisma, vault } = store;
  const unreadable: number[] = [];
  if (!vault.canEncrypt) return { sealed: 0, unreadable };
  const webhooks = await prisma.webhook.findMany({ select: { id: true, secret: true } });
  let sealed = 0;
  for (const { id, secret } of webhooks) {
    if (vault.isCurrent(secret)) continue;
    const clear = tryDecrypt(() => vault.decrypt(secret));
    if (clear === undefined) {
      unreadable.push(id);
      continue;
    }
    // Whoever gave it another secret meanwhile has sealed that.
    const changed = await prisma.webhook.updateMany({
      where: { id, secret },
      data: { secret: vault.encrypt(clear) },
    });
    sealed += changed.count;
  }
  if (sealed > 0) await store.wipe();
  return { sealed, unreadable };
}

/** The same, telling what is not as it should be. */
export async function encryptWebhookSecretsAtStartup(store: Store, logger: EncryptionLogger): Promise<void> {
  const { sealed, unreadable } = await encryptWebhookSecrets(store);
  if (sealed > 0) logger.info({ webhooks: sealed }, 'Secrets of webhooks are sealed now');
  if (unreadable.length > 0) logger.warn({ webhooks: unreadable }, unreadableWarning);
  if (!store.vault.canEncrypt && (await store.prisma.webhook.count()) > 0) logger.warn({}, plaintextWarning);
}

/** What is told at the start; a pino logger fits. */
interface EncryptionLogger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}

const unreadableWarning =
  'Secrets of webhooks are sealed with another key: set SECRET_KEY_FORMER to it, or give the webhooks other secrets';
const plaintextWarning =
  'Secrets of webhooks were stored in the clear by an older version: set SECRET_KEY (openssl rand -hex 32), the same for each server';

function tryDecrypt(open: () => string): string | undefined {
  try {
    return open();
  } catch (error) {
    if (error instanceof SecretKeyError) return undefined;
    throw error;
  }
}

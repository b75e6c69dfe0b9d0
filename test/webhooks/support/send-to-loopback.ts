import { createAddressRule } from '../../../src/lib/address-rule.ts';
import { createWebhookTransport } from '../../../src/webhooks/transport.ts';

/** Sends as a server does whose administrator allows webhooks to this machine. */
export const sendToLoopback = createWebhookTransport(createAddressRule(['127.0.0.0/8', '::1']));

import { createAddressRule } from '../../../src/lib/address-rule.ts';
import { createWebhookTransport } from '../../../src/webhooks/transport.ts';

/** A webhook transport that allows loopback addresses. */
export const sendToLoopback = createWebhookTransport(createAddressRule(['127.0.0.0/8', '::1']));

import type { ProxmoxClient } from './client.ts';

/** Returns a client that sends its requests through `call`, and otherwise behaves like `client`. */
export function wrapClient(client: ProxmoxClient, call: ProxmoxClient['call']): ProxmoxClient {
  const { clusterId, isRoot, account, clock, random } = client;
  const connection = {
    certificateEnd: () => client.certificateEnd(),
    retryCredentials: () => client.retryCredentials(),
    close: () => client.close(),
  };
  return { clusterId, isRoot, account, clock, random, call, ...connection };
}

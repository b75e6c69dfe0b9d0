import type { Transport } from '../../../src/proxmox/http/transport.ts';

/** A change that makes a VM look like another guest, with the same VMID, name and notes. */
export const otherIdentity = {
  smbios1: 'uuid=11111111-1111-4111-8111-111111111111',
  meta: 'ctime=1600000000',
};

/** Watches the requests of a test environment, each in the form `PUT /nodes/pve1/qemu/100/config <body>`. */
export function createRequestWatch() {
  let writes: string[] = [];
  let trap: { pattern: RegExp; act: () => Promise<unknown> } | undefined;
  return {
    injectFaults:
      (transport: Transport): Transport =>
      async (request) => {
        const line = `${request.method} ${request.path.replace('/api2/json', '')} ${request.body ?? ''}`;
        if (trap?.pattern.test(line)) {
          const { act } = trap;
          trap = undefined;
          await act();
        }
        if (request.method !== 'GET' && !request.path.endsWith('/ticket')) writes.push(line);
        return transport(request);
      },
    /** Acts once, just before the next matching request reaches Proxmox. */
    before: (pattern: RegExp, act: () => Promise<unknown>) => {
      trap = { pattern, act };
    },
    /** Lists the matching write requests since `clear`, including those that Proxmox refused. */
    listWrites: (pattern = '') => writes.filter((line) => new RegExp(pattern).test(line)),
    clear: () => {
      writes = [];
    },
  };
}

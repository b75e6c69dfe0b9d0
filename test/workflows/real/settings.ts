/** The settings of `npm run test:proxmox`, which come from the environment. */
import { isAbsolute } from 'node:path';
import { z } from 'zod';
import { parseToken } from '../../../src/domain/account.ts';
import { parseEndpoint, type Endpoint } from '../../../src/lib/endpoint.ts';
import { HubError } from '../../../src/lib/hub-error.ts';
import { vmidsPerLab, type VmidRange } from './vmids.ts';

export interface Settings {
  readonly endpoint: Required<Endpoint>;
  readonly fingerprint: string;
  /** An administrator's token, as `user@realm!id=secret`. */
  readonly token: string;
  readonly storage: string;
  /** The storage to which disks are moved. It is never guessed, because the cleanup deletes volumes there. */
  readonly secondStorage: string | undefined;
  readonly range: VmidRange;
  /** A command that runs a shell line on a node, `none` or `simulator`. Undefined means SSH, if that works. */
  readonly shell: string | undefined;
  /** The path of an installed `template-hub`, which is tested instead of the checkout. */
  readonly program: string | undefined;
}

export const defaultShell = 'ssh -o BatchMode=yes -o ConnectTimeout=10 root@{address}';

export const usage = `Usage: npm run test:proxmox -- [--storage-suite] [--only <text>] [--cleanup]

Tests Template Hub on a Proxmox VE test cluster with three or more nodes.

  --storage-suite  run only the workflows that prove a type of storage; some of
                   them need PROXMOX_TEST_SECOND_STORAGE
  --only <text>    run only the workflows whose line in the result has this text
  --cleanup        remove what an interrupted run has left in the VMID range

Set these environment variables:

  PROXMOX_TEST_HOST         the address of a node, as host or host:port
  PROXMOX_TEST_FINGERPRINT  its SHA-256 fingerprint, from "pvenode cert info"
  PROXMOX_TEST_TOKEN        an administrator's token: user@realm!id=secret
                            (pveum user token add root@pam test --privsep 0)
  PROXMOX_TEST_STORAGE      a storage for guests that each node has
  PROXMOX_TEST_SECOND_STORAGE
                            optional: another one, to test moving disks
  PROXMOX_TEST_VMIDS        an unused range, such as 70000-70199. Each ${vmidsPerLab}
                            VMIDs let one more workflow run at a time.
  PROXMOX_TEST_SHELL        optional: a command that runs its last argument as
                            root on {node} or {address}, to label disks and
                            remove stale locks; "none"; or "simulator".
                            The default is:
                  ${defaultShell}
  PROXMOX_TEST_PROGRAM      optional: the absolute path of an installed
                            template-hub, to test instead of this checkout.
                            Only its configuration keeps it within the range.

See docs/development/real-cluster.md.`;

const required = z.string({ error: 'is not set' });

const environmentSchema = z.object({
  PROXMOX_TEST_HOST: required
    .transform(parseEndpoint)
    .pipe(
      z.object({ host: z.string(), port: z.int().default(8006) }, { error: 'must be host or host:port' }),
    ),
  PROXMOX_TEST_FINGERPRINT: required.regex(/^(?:[\da-f]{2}:?){32}$/i, 'must be a SHA-256 fingerprint'),
  PROXMOX_TEST_TOKEN: required.refine((text) => parseToken(text), 'must have the form user@realm!id=secret'),
  PROXMOX_TEST_STORAGE: required,
  PROXMOX_TEST_SECOND_STORAGE: z.string().optional(),
  PROXMOX_TEST_VMIDS: required
    .regex(/^[1-9]\d{2,8}-[1-9]\d{2,8}$/, 'must be a range, such as 70000-70199')
    .transform((text) => ({ first: Number(text.split('-')[0]), last: Number(text.split('-')[1]) }))
    .refine(({ first, last }) => last - first + 1 >= vmidsPerLab, `must hold at least ${vmidsPerLab} VMIDs`),
  PROXMOX_TEST_SHELL: z.string().optional(),
  PROXMOX_TEST_PROGRAM: z.string().refine(isAbsolute, 'must be an absolute path').optional(),
});

/** @throws {HubError} `INVALID_SETTINGS`, with a line for each variable that is missing or invalid, but no values. */
export function readSettings(environment: Readonly<Record<string, string | undefined>>): Settings {
  const defined = Object.entries(environment).filter(([, value]) => value);
  const { data, error } = environmentSchema.safeParse(Object.fromEntries(defined));
  if (!data) {
    const lines = error.issues.map(({ path, message }) => `${String(path[0])} ${message}.`);
    throw new HubError('INVALID_SETTINGS', lines.join('\n'));
  }
  return {
    endpoint: data.PROXMOX_TEST_HOST,
    fingerprint: data.PROXMOX_TEST_FINGERPRINT,
    token: data.PROXMOX_TEST_TOKEN,
    storage: data.PROXMOX_TEST_STORAGE,
    secondStorage: data.PROXMOX_TEST_SECOND_STORAGE,
    range: data.PROXMOX_TEST_VMIDS,
    shell: data.PROXMOX_TEST_SHELL,
    program: data.PROXMOX_TEST_PROGRAM,
  };
}

/** What a run creates besides guests: the account of the servers under test, and an archive for containers. */
import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { formatToken } from '../../../src/domain/account.ts';
import type { ProxmoxClient } from '../../../src/proxmox/client.ts';
import {
  addAclEntry,
  listRoles,
  listUsers,
  removeAclEntry,
  type AclEntry,
} from '../../../src/proxmox/endpoints/access.ts';
import { deleteVolume, listStorageContent } from '../../../src/proxmox/endpoints/storages.ts';
import { buildPath, get, type Parameters } from '../../../src/proxmox/http/call.ts';
import { existsIn, roles } from '../../../src/proxmox/privileges.ts';
import { upidSchema } from '../../../src/proxmox/tasks/upid.ts';
import { runTask, type TaskContext } from '../support/tasks.ts';
import type { TestCluster } from './cluster.ts';
import { formatRange, type VmidRange } from './vmids.ts';

/** Part of the name of everything that the test creates. */
export const testName = 'hubtest';

const tokenId = 'hub';

/** Proxmox creates a container only from an archive. This one holds nothing but a few empty directories. */
const emptyArchive = new URL('empty-container.tar.gz', import.meta.url);

function nameUser(range: VmidRange): string {
  return `${testName}-${formatRange(range)}@pve`;
}

/**
 * Lists the VMID ranges, such as `70000-70199`, that a run uses or has left something in. A run creates its user first
 * and deletes it last.
 */
export async function listUsedRanges(client: ProxmoxClient): Promise<string[]> {
  const pattern = new RegExp(String.raw`^${testName}-(\d+-\d+)@pve$`);
  return (await listUsers(client)).flatMap(({ id }) => pattern.exec(id)?.[1] ?? []);
}

/**
 * Deletes the token of a range's servers, if it exists. Deleting only its user would leave the secret in Proxmox's
 * `token.cfg` (`delete_user` in pve-access-control).
 */
export async function revokeToken(client: ProxmoxClient, range: VmidRange): Promise<void> {
  if (!(await listUsedRanges(client)).includes(formatRange(range))) return;
  const path = buildPath('access', 'users', nameUser(range), 'token');
  const tokens = await client.call(get(path, z.array(z.object({ tokenid: z.string() }))));
  for (const { tokenid } of tokens)
    await client.call({ method: 'DELETE', path: path + buildPath(tokenid), schema: z.unknown() });
}

/** The fixtures of one VMID range. Their names contain the range, so that a later cleanup finds them. */
export class Fixtures {
  readonly user: string;
  readonly role: string;
  /** The archive's volume ID. Undefined if the test cannot create containers. */
  readonly archive: string | undefined;
  readonly #cluster: TestCluster;
  readonly #tasks: TaskContext;
  readonly #archiveFile: string;

  constructor(cluster: TestCluster, range: VmidRange, tasks: TaskContext) {
    const name = `${testName}-${formatRange(range)}`;
    this.#cluster = cluster;
    this.#tasks = tasks;
    this.#archiveFile = `${name}.tar.gz`;
    this.user = nameUser(range);
    this.role = name;
    this.archive = cluster.archiveStorage && `${cluster.archiveStorage}:vztmpl/${this.#archiveFile}`;
  }

  /** Creates an account like the one that `template-hub init` prints, under other names. Returns its token. */
  async create(): Promise<string> {
    const { client, version } = this.#cluster;
    // A label may be a memory size, which must reach a replica only with the disks (see `createSettingLabels`).
    const privileges = roles.TemplateHub.filter(
      (name) => existsIn(version, name) && name !== 'VM.Config.Memory',
    );
    await this.#post('/access/users', { userid: this.user, comment: 'Temporary, for testing Template Hub' });
    await this.#post('/access/roles', { roleid: this.role, privs: privileges });
    await addAclEntry(client, this.#aclEntry);
    await this.#uploadArchive();
    const token = await this.#post(buildPath('access', 'users', this.user, 'token', tokenId), {
      privsep: false,
    });
    return formatToken({
      user: this.user,
      id: tokenId,
      secret: z.object({ value: z.string() }).parse(token).value,
    });
  }

  /** Removes whichever of the fixtures exist. The token must have been revoked. */
  async remove(): Promise<void> {
    const { client } = this.#cluster;
    await this.#deleteArchive();
    if ((await listRoles(client)).some(({ id }) => id === this.role)) {
      await removeAclEntry(client, this.#aclEntry);
      await client.call({
        method: 'DELETE',
        path: buildPath('access', 'roles', this.role),
        schema: z.unknown(),
      });
    }
    await client.call({
      method: 'DELETE',
      path: buildPath('access', 'users', this.user),
      schema: z.unknown(),
    });
  }

  get #aclEntry(): AclEntry {
    return { path: '/', type: 'user', id: this.user, role: this.role, propagate: true };
  }

  #post(path: string, parameters: Parameters): Promise<unknown> {
    return this.#cluster.client.call({ method: 'POST', path, parameters, schema: z.unknown() });
  }

  async #uploadArchive(): Promise<void> {
    const { client, nodes, archiveStorage } = this.#cluster;
    if (archiveStorage === undefined) return;
    const path = buildPath('nodes', nodes[0], 'storage', archiveStorage, 'upload');
    const file = new File([await readFile(emptyArchive)], this.#archiveFile);
    await runTask(this.#tasks, () =>
      client.call({ method: 'POST', path, parameters: { content: 'vztmpl' }, file, schema: upidSchema }),
    );
  }

  async #deleteArchive(): Promise<void> {
    const { client, nodes, archiveStorage } = this.#cluster;
    if (archiveStorage === undefined) return;
    const address = { node: nodes[0], storage: archiveStorage };
    for (const { volume } of await listStorageContent(client, address, { content: 'vztmpl' }))
      if (volume === this.archive)
        await runTask(this.#tasks, () => deleteVolume(client, { ...address, volume }));
  }
}

import { expect, it } from 'vitest';
import { runShell, type SendAsRoot } from './pveum.ts';

/** Creates a fake API that records requests and fails the listed ones. */
function createFakeApi(rejected: readonly string[] = []) {
  const sent: unknown[] = [];
  const send: SendAsRoot = async (method, path, parameters) => {
    sent.push([method, path, parameters]);
    const isRejected = rejected.includes(`${method} ${path}`);
    return { status: isRejected ? 500 : 200, reason: 'no', data: { '/': { 'VM.Audit': 1 } } };
  };
  return { sent, send };
}

it('runShell translates pveum commands into API requests', async () => {
  const { sent, send } = createFakeApi();
  await runShell('pveum role add Hub -privs "VM.Audit VM.Clone"', send);
  await runShell("pveum acl modify / -token 'a@pve!b' -role Hub   # all", send);
  await runShell('pveum user token add a@pve b --privsep 0', send);
  expect(sent).toEqual([
    ['POST', '/access/roles', { roleid: 'Hub', privs: 'VM.Audit VM.Clone' }],
    ['PUT', '/access/acl', { path: '/', tokens: 'a@pve!b', roles: 'Hub' }],
    ['POST', '/access/users/a%40pve/token/b', { privsep: '0' }],
  ]);
});

it('runShell runs the command after || only if the first command fails', async () => {
  const line = 'pveum role add Hub -privs "A.B" || pveum role modify Hub -append 1 -privs "A.B"';
  const accepted = createFakeApi();
  expect((await runShell(line, accepted.send)).code).toBe(0);
  expect(accepted.sent).toHaveLength(1);
  const rejected = createFakeApi(['POST /access/roles']);
  expect((await runShell(line, rejected.send)).code).toBe(0);
  expect(rejected.sent[1]).toEqual(['PUT', '/access/roles/Hub', { append: '1', privs: 'A.B' }]);
});

it('runShell supports command substitution with $(...)', async () => {
  const { sent, send } = createFakeApi();
  const output =
    "pveum user permissions 'a@pve' --path / | grep -oE '[A-Z]+([.][A-Z][a-z]+)+' | tr '\\n' ' '";
  await runShell(`pveum role add Hub -privs "Sys.Audit $(${output})" || pveum user add b@pve`, send);
  expect(sent).toEqual([
    ['GET', '/access/permissions', { userid: 'a@pve', path: '/' }],
    ['POST', '/access/roles', { roleid: 'Hub', privs: 'Sys.Audit VM.Audit ' }],
  ]);
});

it('runShell supports piping output through grep', async () => {
  const { sent, send } = createFakeApi();
  const line = (pattern: string) =>
    `pveum user permissions 'a@pve' | grep -E '${pattern}' || pveum user add b@pve`;
  expect((await runShell(line('VM[.]|x'), send)).output).toBe('/ VM.Audit (*)\n');
  expect(sent).toHaveLength(1);
  await runShell(line('Sys'), send);
  expect(sent.at(-1)).toEqual(['POST', '/access/users', { userid: 'b@pve' }]);
});

it.each(['rm -rf /', 'pveum frob', 'pveum role add X --force', 'pveum role add X | sort'])(
  'runShell rejects the unsupported command "%s"',
  async (line) => {
    await expect(runShell(line, createFakeApi().send)).rejects.toThrow(/no such/);
  },
);

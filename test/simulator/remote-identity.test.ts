import { beforeEach, describe, expect, test } from 'vitest';
import { readUid } from '../../src/simulator/guests/restore.ts';
import { Sites } from './sites.ts';

let sites: Sites;

beforeEach(async () => {
  sites = await Sites.open('9.3.1');
  await sites.clone(9000, 700);
});

function send(changes: Readonly<Record<string, string>> = {}) {
  const body = sites.parameters({ 'target-vmid': '500', ...changes });
  return sites.run('POST', '/nodes/north1/qemu/700/remote_migrate', { body });
}

const findUid = (...address: Parameters<Sites['guest']>) => readUid(sites.guest(...address)?.config['meta']);

describe('a remote migration from Proxmox VE 9.3', () => {
  test('keeps the uid', async () => {
    const uid = findUid('north', 700);
    expect((await send()).exit).toBe('OK');
    expect([uid, findUid('south', 500)]).toEqual([expect.any(String), uid]);
  });

  test('needs allow-new-uid if the target cluster has a guest with the uid', async () => {
    const uid = findUid('north', 700);
    await send({ delete: '0', 'target-vmid': '501' });
    await sites.control({ do: 'set-guest', cluster: 'north', vmid: 700, config: { lock: null } });
    expect((await send()).log).toContainEqual(
      expect.stringContaining(`guest 501 in the target cluster already has the uid '${uid}'`),
    );
    expect((await send({ 'allow-new-uid': '1' })).exit).toBe('OK');
    expect(findUid('south', 500)).not.toBe(uid);
  });

  test('is aborted if the target is older, and leaves nothing there', async () => {
    await sites.control({ do: 'upgrade', cluster: 'south', version: '9.2.11' });
    const { exit, log } = await send();
    expect(exit).toBe('migration aborted');
    expect(log).toContainEqual(expect.stringContaining('Remote tunnel endpoint too old, upgrade required'));
    expect(sites.guest('south', 500)).toBeUndefined();
    expect(sites.guest('north', 700)).toMatchObject({ lock: undefined });
  });

  test('is aborted if next-id forbids the VMID on the target', async () => {
    await sites.control({
      do: 'set-options',
      cluster: 'south',
      options: { 'next-id': 'enforce=1,lower=1000' },
    });
    const { exit, log } = await send();
    expect(exit).toBe('migration aborted');
    expect(log.join('\n')).toContain(
      'unable to create empty VM config - guest ID 500 is below the lower boundary 1000',
    );
    expect(sites.guest('south', 500)).toBeUndefined();
  });
});

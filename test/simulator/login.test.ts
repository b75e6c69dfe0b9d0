import { describe, expect, test } from 'vitest';
import { Lab, createCluster } from './support.ts';

describe('the authentication API', () => {
  test('accepts a ticket on every node for two hours', async () => {
    const lab = new Lab();
    const headers = await lab.login('root@pam', 'secret');
    expect((await lab.call('GET', '/version', { headers, node: 'pve2' })).status).toBe(200);
    const { csrfpreventiontoken: _csrf, ...bare } = headers;
    const rejected = await lab.call('POST', '/pools', { headers: bare, body: { poolid: 'p1' } });
    expect([rejected.status, rejected.reason, rejected.raw.body]).toEqual([
      401,
      'Permission denied - invalid csrf token',
      '',
    ]);
    expect((await lab.call('POST', '/pools', { headers, body: { poolid: 'p1' } })).status).toBe(200);
    await lab.clock.advance(7_201_000);
    expect((await lab.call('GET', '/version', { headers })).status).toBe(401);
  });

  test('renews a valid ticket but not an expired ticket', async () => {
    const lab = new Lab();
    const { cookie = '' } = await lab.login('low@pve', 'low-secret');
    const ticket = decodeURIComponent(cookie.replace('PVEAuthCookie=', ''));
    const body = { username: 'low@pve', password: ticket };
    expect((await lab.call('POST', '/access/ticket', { body, headers: {} })).status).toBe(200);
    await lab.control({ do: 'expire-tickets' });
    expect((await lab.call('POST', '/access/ticket', { body, headers: {} })).status).toBe(401);
  });

  test('only checks privileges if a login request includes `path` and `privs`', async () => {
    const lab = new Lab();
    const body = { username: 'low@pve', password: 'low-secret', path: '/vms', privs: 'VM.Audit' };
    const request = (changes: object) =>
      lab.call('POST', '/access/ticket', { body: { ...body, ...changes }, headers: {} });
    expect((await request({})).reason).toBe('authentication failure');
    const { data } = await request({ username: 'root@pam', password: 'secret' });
    expect(data).toMatchObject({ username: 'root@pam' });
    expect(data).not.toHaveProperty('ticket');
  });

  test.each([
    ['wrong password', { username: 'root@pam', password: 'wrong' }],
    ['unknown user', { username: 'nobody@pve', password: 'x' }],
    ['no realm', { username: 'root', password: 'secret' }],
  ])('rejects a failed login (%s) with a generic 401 after three seconds', async (_label, body) => {
    const lab = new Lab();
    const before = lab.clock.now();
    const rejected = await lab.call('POST', '/access/ticket', { body, headers: {} });
    expect([rejected.status, rejected.reason, rejected.message]).toEqual([
      401,
      'authentication failure',
      'authentication failure\n',
    ]);
    expect(lab.clock.now() - before).toBe(3000);
  });

  test('accepts only valid, unexpired API tokens', async () => {
    const lab = new Lab(
      createCluster({
        tokens: [
          { user: 'root@pam', id: 'good', secret: 's1', privsep: false },
          { user: 'root@pam', id: 'old', secret: 's2', privsep: false, expire: 1 },
        ],
      }),
    );
    const attempt = async (authorization: string) => {
      const { status, reason } = await lab.call('GET', '/version', { headers: { authorization } });
      return `${status} ${reason}`;
    };
    expect(await attempt('PVEAPIToken=root@pam!good=s1')).toBe('200 OK');
    expect(await attempt('PVEAPIToken root@pam!good=s1')).toBe('200 OK');
    expect(await attempt('PVEAPIToken=root@pam!good=other')).toBe('401 Authentication failed!');
    expect(await attempt('PVEAPIToken=root@pam!old=s2')).toBe('401 Authentication failed!');
    expect(await attempt('Bearer x')).toBe('401 No ticket');
  });

  test('creates an API token and rejects a duplicate token ID', async () => {
    const lab = new Lab();
    const created = await lab.call('POST', '/access/users/low@pve/token/mine', { body: { privsep: '0' } });
    expect(created.data).toMatchObject({ 'full-tokenid': 'low@pve!mine', info: { privsep: '0' } });
    const again = await lab.call('POST', '/access/users/low@pve/token/mine', { body: { privsep: '0' } });
    expect(again.errors).toEqual({ tokenid: 'Token already exists.' });
  });
});

import { expect, test } from 'vitest';
import type { TlsTrust } from '../../../src/lib/endpoint.ts';
import { MemberDiscovery } from '../../../src/proxmox/http/member-discovery.ts';
import { ManualClock } from '../../support/manual-clock.ts';

const request = { method: 'GET', path: '/api2/json/cluster/status', headers: {} } as const;

/** Builds the status response of pve1 (10.0.0.1) for the given member addresses. */
function membersResponse(...ips: string[]) {
  const data = ips.map((ip, index) => ({
    type: 'node',
    name: `pve${index + 1}`,
    ip,
    local: index === 0 ? 1 : 0,
  }));
  return { status: 200, reason: 'OK', body: JSON.stringify({ data }), address: '10.0.0.1' };
}

test('member discovery closes the connection to a node that has left the cluster', async () => {
  const clock = new ManualClock();
  const closed: string[] = [];
  const open = (ip: string) => {
    return { endpoint: ip, transport: async () => membersResponse(ip), close: () => closed.push(ip) };
  };
  const members = new MemberDiscovery({ clock, tls: { mode: 'system' }, open });
  await members.watch(open('10.0.0.1')).transport(request);
  const learn = async (...ips: string[]) => {
    await clock.advance(3_600_000);
    await members.discover(request, membersResponse(...ips), async () => membersResponse());
    return members.nodes.length;
  };
  expect(await learn('10.0.0.1', '10.0.0.2', '10.0.0.3')).toBe(2);
  expect(await learn('10.0.0.1', '10.0.0.2')).toBe(1);
  expect(await learn('10.0.0.1')).toBe(0);
  expect(closed).toEqual(['10.0.0.3', '10.0.0.2']);
});

test.each<[TlsTrust, TlsTrust]>([
  [{ mode: 'system' }, { mode: 'fingerprint', sha256: 'B' }],
  [
    { mode: 'fingerprint', sha256: 'A' },
    { mode: 'fingerprint', sha256: 'B' },
  ],
  [
    { mode: 'ca', ca: 'PEM' },
    { mode: 'ca', ca: 'PEM' },
  ],
  [{ mode: 'insecure' }, { mode: 'insecure' }],
])('member discovery under %j trusts a node by %j', async (tls, expected) => {
  const trusted = new Map<string, TlsTrust>();
  const open = (ip: string, trust: TlsTrust) => {
    trusted.set(ip, trust);
    return { endpoint: ip, transport: async () => membersResponse(ip), close: () => undefined };
  };
  const clock = new ManualClock();
  await clock.advance(3_600_000);
  const body = JSON.stringify({ data: [{ node: 'pve2', ssl_fingerprint: 'B' }] });
  const nodes = async () => ({ status: 200, reason: 'OK', body });
  const members = new MemberDiscovery({ clock, tls, open });
  await members.discover(request, membersResponse('10.0.0.1', '10.0.0.2'), nodes);
  expect(trusted.get('10.0.0.2')).toEqual(expected);
});

import { expect, it } from 'vitest';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig } from '../../src/config/loader.ts';

const issuer = 'https://sso.example.org/realms/lab';
const whole = { OIDC_ISSUER: issuer, OIDC_CLIENT_ID: 'hub', OIDC_ADMINS: 'hub-admins' };
const load = (environment: Record<string, string>) =>
  loadConfig({ environment, folder: import.meta.dirname });

function findFaults(environment: Record<string, string>): string[] {
  try {
    load(environment);
  } catch (error) {
    if (error instanceof ConfigError) return error.faults.map(({ where, message }) => `${where}: ${message}`);
    throw error;
  }
  return [];
}

it('is off unless an issuer is named', () => {
  expect(load({}).signOn).toBeUndefined();
});

it('is read whole; names of groups may have blanks', () => {
  const { signOn } = load({
    ...whole,
    OIDC_AUDIENCE: 'urn:hub',
    OIDC_CLIENT_SECRET: 'hidden',
    OIDC_VIEWERS: 'Domain Users, guests,',
    OIDC_CLUSTERS_CLAIM: 'clusters',
  });
  expect(signOn).toMatchObject({
    issuer,
    audience: ['urn:hub'],
    client: { id: 'hub', scope: 'openid profile email' },
    roleClaim: 'roles',
    roles: { VIEWER: ['Domain Users', 'guests'], OPERATOR: [], ADMIN: ['hub-admins'] },
    clustersClaim: 'clusters',
  });
  expect(JSON.stringify(signOn)).not.toContain('hidden');
});

it('closes a server that other machines reach', () => {
  expect(findFaults({ ...whole, HOST: '0.0.0.0' })).toEqual([]);
});

it.each([
  [{ ...whole, OIDC_ISSUER: 'http://sso.example.org' }, /^OIDC_ISSUER: must be the address of the issuer/],
  [{ ...whole, OIDC_ISSUER: 'sso.example.org' }, /^OIDC_ISSUER: must be/],
  [{ ...whole, OIDC_ISSUER: '' }, /^OIDC_ISSUER: is needed as well/],
  [{ ...whole, OIDC_CLIENT_ID: '' }, /^OIDC_CLIENT_ID: is needed .* or OIDC_AUDIENCE/],
  [{ ...whole, OIDC_ADMINS: '' }, /^OIDC_ADMINS: names nobody/],
  [{ ...whole, OIDC_SCOPE: 'profile' }, /^OIDC_SCOPE: must have "openid"/],
])('%j is refused', (environment, fault) => {
  expect(findFaults(environment)).toEqual([expect.stringMatching(fault)]);
});

it.each(['http://localhost:8080/realms/lab', 'http://127.0.0.1:9', 'http://[::1]:9'])(
  'takes %s, which never leaves this machine',
  (url) => {
    expect(findFaults({ ...whole, OIDC_ISSUER: url })).toEqual([]);
  },
);

import { expect, it } from 'vitest';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig } from '../../src/config/loader.ts';

const issuer = 'https://sso.example.org/realms/lab';
const validSettings = { OIDC_ISSUER: issuer, OIDC_CLIENT_ID: 'hub', OIDC_ADMINS: 'hub-admins' };
const load = (environment: Record<string, string>) =>
  loadConfig({ environment, folder: import.meta.dirname });

function findIssues(environment: Record<string, string>): string[] {
  try {
    load(environment);
  } catch (error) {
    if (error instanceof ConfigError) return error.issues.map(({ where, message }) => `${where}: ${message}`);
    throw error;
  }
  return [];
}

it('the configuration loader disables OIDC if no issuer is set', () => {
  expect(load({}).oidc).toBeUndefined();
});

it('the configuration loader parses the OIDC settings, including group names with spaces', () => {
  const { oidc } = load({
    ...validSettings,
    OIDC_AUDIENCE: 'urn:hub',
    OIDC_CLIENT_SECRET: 'hidden',
    OIDC_TEACHERS: 'faculty',
    OIDC_VIEWERS: 'Domain Users, guests,',
    OIDC_CLUSTERS_CLAIM: 'clusters',
  });
  expect(oidc).toMatchObject({
    issuer,
    audience: ['urn:hub'],
    client: { id: 'hub', scope: 'openid profile email' },
    roleClaim: 'roles',
    roles: { VIEWER: ['Domain Users', 'guests'], TEACHER: ['faculty'], OPERATOR: [], ADMIN: ['hub-admins'] },
    clustersClaim: 'clusters',
  });
  expect(JSON.stringify(oidc)).not.toContain('hidden');
});

it('the configuration loader allows a non-loopback HOST with OIDC configured', () => {
  expect(findIssues({ ...validSettings, HOST: '0.0.0.0' })).toEqual([]);
});

it.each([
  [{ ...validSettings, OIDC_ISSUER: 'http://sso.example.org' }, /^OIDC_ISSUER: must be the issuer's https/],
  [{ ...validSettings, OIDC_ISSUER: 'sso.example.org' }, /^OIDC_ISSUER: must be/],
  [{ ...validSettings, OIDC_ISSUER: '' }, /^OIDC_ISSUER: is required/],
  [{ ...validSettings, OIDC_CLIENT_ID: '' }, /^OIDC_CLIENT_ID: is required .* set OIDC_AUDIENCE/],
  [{ ...validSettings, OIDC_ADMINS: '' }, /^OIDC_ADMINS: no roles are mapped/],
  [{ ...validSettings, OIDC_SCOPE: 'profile' }, /^OIDC_SCOPE: must include "openid"/],
])('loadConfig rejects the invalid OIDC settings %j', (environment, issue) => {
  expect(findIssues(environment)).toEqual([expect.stringMatching(issue)]);
});

it.each(['http://localhost:8080/realms/lab', 'http://127.0.0.1:9', 'http://[::1]:9'])(
  'the configuration loader accepts the plain HTTP issuer %s because it is a loopback address',
  (url) => {
    expect(findIssues({ ...validSettings, OIDC_ISSUER: url })).toEqual([]);
  },
);

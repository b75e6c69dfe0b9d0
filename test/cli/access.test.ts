import { expect, test } from 'vitest';
import { adviseOnAccess } from '../../src/cli/access.ts';
import { ConfigError } from '../../src/config/errors.ts';
import { describeFileError } from '../../src/config/text-file.ts';

const service = { SERVICE_ENVIRONMENT_FILE: '/etc/template-hub/environment', SERVICE_USER: 'hub-user' };
const createError = (code: string) => Object.assign(new Error(`${code}: open '/etc/ca.pem'`), { code });

test.each([
  new ConfigError([{ where: 'TLS_KEY_FILE', message: 'EACCES', isDenied: true }]),
  createError('EACCES'),
])('if the service is denied access, the advice names its user and not sudo: $code', (error) => {
  const advice = adviseOnAccess(error, service).join('\n');
  expect(advice).toContain('hub-user');
  expect(advice).not.toContain('sudo');
});

test('other errors get no advice on access', () => {
  expect(adviseOnAccess(new ConfigError([{ where: 'PORT', message: 'is invalid' }]), service)).toEqual([]);
});

test('a path from the clusters file is printed only if access to it was denied', () => {
  expect(describeFileError(createError('EACCES'))).toContain('/etc/ca.pem');
  expect(describeFileError(createError('ENOENT'))).not.toContain('/etc/ca.pem');
});

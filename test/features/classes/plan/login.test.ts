import { expect, test } from 'vitest';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { findLogin } from '../../../../src/features/classes/plan/login.ts';
import { createBaseFacts, createClassFacts } from '../support/facts.ts';

const built = (cloudConfig?: object) => ({ build: { cloudConfig } });
const bases = [createBaseFacts(10_000, 'pve1')];

test.each<[string, Record<string, string>, Partial<ClassFacts>, string[]]>([
  ['no login', { ciuser: 'ada' }, {}, ['9000']],
  ['only a key', { sshkeys: 'key' }, {}, ['console']],
  ['a password', { cipassword: '**********' }, {}, []],
  ['custom user data', { cicustom: 'user=local:snippets/a.yaml' }, {}, []],
  ['custom network data', { cicustom: 'network=local:snippets/a.yaml' }, {}, ['9000']],
  ['a cloud image', {}, built(), ['before you publish it.']],
  ['a built-in password', {}, built({ password: 'secret' }), []],
  [
    'other password settings',
    {},
    built({ chpasswd: { expire: false }, user: { lock_passwd: true } }),
    ['teacher VM'],
  ],
  ['a deployed class', {}, { bases }, []],
])('the login warning for %s', (...[, options, change, expected]) => {
  const source = { ...createClassFacts().source, login: findLogin(options) };
  const { loginWarning } = planDeployment(createClassFacts({ ...change, source }), {
    students: 1,
    teacher: true,
  });
  expect(loginWarning === undefined ? [] : [loginWarning]).toEqual(
    expected.map((text): unknown => expect.stringContaining(text)),
  );
});

test('the login warning of a class without a teacher VM names the student VMs', () => {
  const source = { ...createClassFacts().source, login: findLogin({}) };
  const { loginWarning } = planDeployment(createClassFacts({ ...built(), source }), {
    students: 1,
    teacher: false,
  });
  expect(loginWarning).toContain('each student VM');
});

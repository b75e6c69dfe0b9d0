import { expect, test } from 'vitest';
import { chooseDefaultUser, listCloneDefaults } from '../../../src/features/builds/first-boot.ts';

type Case = [config: Record<string, unknown>, ciuser: string | undefined, expected: object];

test.for<Case>([
  [{}, undefined, { users: [[]] }],
  [{ runcmd: ['curl http://127.0.0.1/linux/debian', 'echo hello ubuntu'] }, undefined, { users: [[]] }],
  [{ runcmd: ['usermod -aG docker ubuntu'] }, undefined, {}],
  [{ runcmd: [['chown', '-R', 'debian:debian', '/srv']] }, 'admin', {}],
  [{ write_files: [{ path: '/home/rocky/.vimrc' }] }, undefined, {}],
  [{ ssh_authorized_keys: ['ssh-ed25519 A'] }, undefined, {}],
  [{ password: 'a' }, 'admin', { user: { name: 'admin' } }],
  [
    { users: ['default', { name: 'admin', shell: '/bin/zsh' }] },
    'admin',
    { user: { name: 'admin', shell: '/bin/zsh' } },
  ],
  [{ users: [{ name: 'course' }] }, 'admin', {}],
  [{ user: 'course' }, 'admin', {}],
  [{ system_info: { default_user: { name: 'course' } } }, undefined, {}],
])('the build of %j with ciuser %s adds %j', ([config, ciuser, expected]) =>
  expect(chooseDefaultUser(config, ciuser)).toEqual(expected),
);

const defaultUser = (settings: object) => ({ system_info: { default_user: settings } });

test.for<Case>([
  [{ runcmd: ['true'], chpasswd: { expire: false }, apt: { sources: {} } }, undefined, {}],
  [{ user: 'course', password: 'a' }, undefined, defaultUser({ name: 'course', lock_passwd: false })],
  [
    defaultUser({ name: 'course', lock_passwd: false, plain_text_passwd: 'a' }),
    undefined,
    defaultUser({ name: 'course', lock_passwd: false }),
  ],
  [{ runcmd: ['echo a | passwd --stdin rocky'] }, undefined, defaultUser({ lock_passwd: false })],
  [{ runcmd: [['usermod', '-p', '$6$a', 'ubuntu']] }, undefined, defaultUser({ lock_passwd: false })],
  [{ runcmd: ['usermod -aG docker ubuntu', 'mkdir -p /srv/a'] }, undefined, {}],
  [{ runcmd: ['echo debian:a | chpasswd'] }, undefined, defaultUser({ lock_passwd: false })],
  [
    { users: [{ name: 'admin', lock_passwd: false, sudo: null }] },
    'admin',
    defaultUser({ lock_passwd: false, sudo: null }),
  ],
  [{ users: [{ name: 'course', lock_passwd: false }] }, 'admin', {}],
  [
    { ssh_pwauth: true, growpart: { mode: 'off' } },
    undefined,
    { ssh_pwauth: true, growpart: { mode: 'off' } },
  ],
  [
    { runcmd: ['sed -i s/a/b/ /etc/apt/sources.list'] },
    undefined,
    { apt: { preserve_sources_list: true, generate_mirrorlists: false } },
  ],
])('the clones of %j with ciuser %s get the defaults %j', ([config, ciuser, expected]) =>
  expect(listCloneDefaults(config, ciuser)).toEqual(expected),
);

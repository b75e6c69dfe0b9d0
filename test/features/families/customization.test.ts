import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import {
  buildableFamilySchema,
  familySchema,
  imageSourceSchema,
  listSourceWarnings,
  parseStoredFamily,
  usesGuestAgent,
} from '../../../src/features/families/index.ts';

const base = { cluster: 'lab', image: 'debian-13' };
const sourceOf = (settings: object) => imageSourceSchema.parse({ ...base, ...settings });
const run = (...runcmd: unknown[]) => ({ cloudConfig: { runcmd } });
const script = (
  content: string,
  { runcmd = ['bash /opt/setup'], ...file }: Record<string, unknown> = {},
) => ({
  cloudConfig: { write_files: [{ path: '/opt/setup', content, ...file }], runcmd },
});
const refusedPaths = (settings: object) =>
  buildableFamilySchema
    .safeParse({ name: 'a', source: { ...base, ...settings } })
    .error?.issues.map(({ path }) => path.join('.'));

test.for([
  { packages: ['qemu-guest-agent=1:7.2'] },
  { cloudConfig: { packages: ['git', 'qemu-guest-agent'] } },
  { cloudConfig: { packages: [['qemu-guest-agent', '1:7.2']] } },
  { cloudConfig: { packages: [{ apt: ['qemu-guest-agent'] }] } },
  { cloudConfig: { bootcmd: ['apk add qemu-guest-agent'] } },
  run('apt-get update && DEBIAN_FRONTEND=noninteractive apt-get -y install \\\n git qemu-guest-agent'),
  run(['dnf', 'install', '-y', 'qemu-guest-agent']),
  run('sudo sh -c "zypper -n in qemu-guest-agent"'),
  run('apt-get remove -y nano; apt-get install -y qemu-guest-agent'),
  run('systemctl enable --now qemu-guest-agent'),
  script('PACKAGES="git qemu-guest-agent"\napt-get install -y $PACKAGES'),
  script('#!/bin/bash\nlist=(git\n qemu-guest-agent)\napt install "${list[@]}"', { runcmd: [] }),
  script(btoa('yum install qemu-guest-agent'), { encoding: 'b64' }),
  script(gzipSync('yum install qemu-guest-agent').toString('base64'), { encoding: 'gz+b64' }),
])('%j uses the guest agent', (settings) => expect(usesGuestAgent(sourceOf(settings))).toBe(true));

test.for([
  {},
  run('apt-get purge -y qemu-guest-agent'),
  run('echo install qemu-guest-agent'),
  run('true # apt install qemu-guest-agent'),
  script('Run apt install qemu-guest-agent', { runcmd: [] }),
  script('not gzip', { encoding: 'gzip' }),
])('%j does not use the guest agent', (settings) => expect(usesGuestAgent(sourceOf(settings))).toBe(false));

test.for<[unknown]>([
  ['reboot'],
  [['reboot']],
  [['/sbin/shutdown', '-r', 'now']],
  [['sh', '-c', 'sleep 5; poweroff']],
  [['init', 6]],
  ['sudo reboot'],
  ['sudo -u root -E /usr/sbin/halt -p'],
  ['apt-get upgrade -y&&reboot'],
  ['bash -lc "sync && systemctl --no-block reboot"'],
  ['echo done\nshutdown -h +1'],
  ['(sleep 5; reboot) &'],
  ['if [ -f /run/reboot-required ]; then reboot; fi'],
  ['nohup timeout 5 env A=b reboot >/dev/null 2>&1'],
  ['bash <<EOF\nreboot\nEOF'],
  ['cat >/a <<EOF\ntext\nEOF\nreboot'],
  ['cloud-init-per once restart reboot'],
  ['systemctl start poweroff.target'],
  ['cloud-init status --wait'],
  [['cloud-init', 'status', '--long', '-w']],
  ['cloud-init clean --logs'],
  ['systemctl is-system-running --wait'],
  [['touch', '/etc/cloud/cloud-init.disabled']],
  ['apt-get -y purge cloud-init'],
  ['systemctl disable --now cloud-init.service'],
])('the entry %j is refused', ([entry]) => {
  expect(refusedPaths(run('true', entry))).toEqual(['source.cloudConfig.runcmd.1']);
  expect(refusedPaths({ cloudConfig: { bootcmd: [entry] } })).toEqual(['source.cloudConfig.bootcmd.0']);
});

test.for<[unknown]>([
  ['echo reboot'],
  [['echo', 'a; reboot']],
  ['echo "done; reboot later" # && reboot'],
  ["(crontab -l; echo '@reboot /opt/start') | crontab -"],
  ['echo "0 4 * * * root /sbin/reboot" >/etc/cron.d/nightly'],
  ['cat >/opt/nightly <<-"EOF"\nreboot\n\tEOF'],
  ['rm -f /run/reboot-required; command -v reboot'],
  ['chmod 700 /sbin/shutdown'],
  ['shutdown -c'],
  ['reboot=false; init=0; cmd=/sbin/halt'],
  ['reboot-notifier --install'],
  ['systemctl mask reboot.target'],
  ['systemctl restart ssh'],
  ['case $1 in\n reboot|halt) echo a;;\n poweroff) echo b;;\nesac'],
  ['shutdown() { echo bye; }'],
  ['git init 0; terraform init'],
  ['cloud-init status --long'],
  ['rm -f /etc/cloud/cloud-init.disabled'],
  ['apt-get purge -y cloud-initramfs-growroot'],
  ['systemctl mask cloud-init-hotplugd.socket'],
  [null],
])('the entry %j is accepted', ([entry]) => expect(refusedPaths(run(entry))).toBeUndefined());

test('a written script is refused only if the build runs it', () => {
  const refused = ['source.cloudConfig.write_files.0'];
  expect(refusedPaths(script('reboot'))).toEqual(refused);
  expect(refusedPaths(script('reboot', { runcmd: ['cd /opt && ./setup'] }))).toEqual(refused);
  expect(refusedPaths(script('reboot', { path: '/var/lib/cloud/scripts/per-once/a' }))).toEqual(refused);
  expect(refusedPaths(script('reboot', { runcmd: ['chmod +x /opt/setup'] }))).toBeUndefined();
});

test('starting the agent is refused if the options turn it off', () => {
  const settings = run('systemctl enable --now qemu-guest-agent');
  expect(refusedPaths(settings)).toBeUndefined();
  expect(refusedPaths({ ...settings, options: { agent: false } })).toEqual(['source.cloudConfig.runcmd.0']);
});

test('a stored family with a refused command can still be read', () => {
  expect(parseStoredFamily(JSON.stringify({ name: 'a', source: { ...base, ...run('reboot') } })).name).toBe(
    'a',
  );
});

test.for(['dhcp', 'ip=127.0.5.10', 'ip=127.0.5.10/24,gw=x'])(
  'the build address %s is refused',
  (buildAddress) => expect(refusedPaths({ buildAddress })).toEqual(['source.buildAddress']),
);

test.for<[object, string[]]>([
  [
    { options: { ipconfig0: 'ip=dhcp,ip6=auto' }, cloudConfig: { password: 'a', manage_etc_hosts: true } },
    [],
  ],
  [{ options: { ipconfig0: 'ip=127.0.5.10/24' } }, ['options.ipconfig0']],
  [{ packages: ['git'], buildAddress: 'ip=127.0.5.10/24' }, ['buildAddress']],
  [{ packages: ['git'], buildAddress: 'ip=127.0.5.10/24', options: { nameserver: '127.0.5.1' } }, []],
  [
    { cloudConfig: { hostname: 'a', ssh_keys: {}, network: {} } },
    ['cloudConfig.hostname', 'cloudConfig.ssh_keys', 'cloudConfig.network'],
  ],
  [script('echo {{ v1.distro }}'), ['cloudConfig.write_files']],
  [run('docker ps --format "{{ .ID }}"'), []],
  [{ cloudConfig: { manage_etc_hosts: false } }, ['cloudConfig.manage_etc_hosts']],
  [script('127.0.0.2 a', { path: '/etc/hosts' }), ['cloudConfig.write_files[0]']],
  [script('', { permissions: 755 }), ['cloudConfig.write_files[0]']],
  [script('', { permissions: 0o755 }), []],
  [script('', { permissions: '755' }), []],
  [run('cat /etc/hosts', 'echo 127.0.0.2 a >> /etc/hosts'), ['cloudConfig.runcmd[1]']],
])('%j has warnings about %j', ([settings, paths]) =>
  expect(listSourceWarnings(sourceOf(settings)).map((warning) => warning.split(' ')[0])).toEqual(paths),
);

test.for([
  [run('reboot'), 'source.cloudConfig.runcmd.0'],
  [{ options: { sshkeys: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIICu4umD' } }, 'source.options.sshkeys'],
  [{ options: { kvm: false, cpu: 'cputype=host,hidden=1' } }, 'source.options.cpu'],
] as const)('%j is refused, but does not stop the server from loading the family', ([settings, path]) => {
  expect(refusedPaths(settings)).toEqual([path]);
  expect(familySchema.safeParse({ name: 'a', source: { ...base, ...settings } }).success).toBe(true);
});

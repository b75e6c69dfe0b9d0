// Runs the installed cloud-init on a build's seed and then on Proxmox's user data. The guest is an overlay of this
// machine's root in private namespaces, without devices or a network, and its changes exist only in memory.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { createCustomizationSeed } from '../../../../src/features/builds/seed/cloud-init.ts';
import { imageSourceSchema } from '../../../../src/features/families/index.ts';
import { createTempFolder } from '../../../cli/support.ts';
import { readUserData } from './support.ts';

/** Limits cloud-init to modules that need no hardware, and makes the default user the same on every machine. */
const imageConfig = {
  datasource_list: ['NoCloud'],
  datasource: { NoCloud: { fs_label: null } },
  network: { config: 'disabled' },
  cloud_init_modules: ['bootcmd', 'write-files', 'users-groups'],
  cloud_config_modules: ['set-passwords', 'apt-configure', 'runcmd'],
  cloud_final_modules: ['scripts-user'],
  ssh_pwauth: false,
  apt: { preserve_sources_list: false },
  system_info: { default_user: { name: 'debian', lock_passwd: true, sudo: ['ALL=(ALL) NOPASSWD:ALL'] } },
};

const enterGuest = `set -e
mount -t tmpfs tmpfs memory
mkdir memory/upper memory/work memory/root
mount -t overlay overlay -o lowerdir=/,upperdir=memory/upper,workdir=memory/work memory/root
for folder in dev run var/lib/cloud etc/cloud/cloud.cfg.d etc/sudoers.d; do
  mkdir -p memory/root/$folder
  mount -t tmpfs tmpfs memory/root/$folder
done
for device in null urandom; do
  touch memory/root/dev/$device
  mount --bind /dev/$device memory/root/dev/$device
done
mount -t proc proc memory/root/proc
cp -r input memory/root/run/input
exec chroot memory/root sh /run/input/boots`;

const boots = `set -e
cd /run/input
mkdir -p bin /var/lib/cloud/seed /etc/ssh
for program in systemctl service journalctl fstrim sync; do ln -s /bin/true bin/$program; done
export PATH=/run/input/bin:/usr/sbin:/usr/bin:/sbin:/bin
cp image.cfg /etc/cloud/cloud.cfg.d/01-image.cfg
sed -i -E '/^[^:]*:[^:]*:1[0-9]{3}:/d' /etc/passwd /etc/group
boot() {
  rm -rf /run/cloud-init /var/lib/cloud/seed/nocloud
  cp -r $1 /var/lib/cloud/seed/nocloud
  for stage in init 'modules --mode config' 'modules --mode final'; do cloud-init $stage >&2; done
}
boot build
sh power-off-condition || { cat /dev/console >&2; exit 1; }
sh inspect
echo ---
boot clone
sh inspect`;

function createInput(seed: Uint8Array): string {
  const temp = createTempFolder();
  const { folder } = temp;
  onTestFinished(() => temp.remove());
  for (const name of ['memory', 'input/build', 'input/clone'])
    mkdirSync(join(folder, name), { recursive: true });
  execFileSync('bsdtar', ['-x', '-f', '-', '-C', join(folder, 'input/build')], { input: seed });
  return folder;
}

/** Returns what `inspect` prints as YAML in the template, and in a clone after its first boot. */
function buildAndClone(settings: object, inspect: string): unknown[] {
  const { cloudConfig, options } = imageSourceSchema.parse({
    cluster: 'lab',
    image: 'debian-13',
    ...settings,
  });
  const { ciuser } = options;
  const seed = createCustomizationSeed({
    instanceId: 'build',
    packages: [],
    cloudConfig,
    options: { ciuser },
  });
  const folder = createInput(seed);
  const proxmox = {
    hostname: 'clone',
    manage_etc_hosts: true,
    user: ciuser,
    chpasswd: { expire: false },
    users: ['default'],
  };
  const files = {
    'image.cfg': stringify(imageConfig),
    'clone/meta-data': 'instance-id: clone',
    'clone/user-data': `#cloud-config\n${stringify(proxmox)}`,
    'power-off-condition': readUserData(seed).power_state.condition,
    boots,
    inspect: `show() { echo "$1: '$2'"; }
mode() { show "$1" "$(stat -c %a "$1")"; }
account() { show "$1" "$({ id -u "$1" && passwd -S "$1" | cut -d' ' -f2; } | xargs)"; }
contains() { show "$1" "$(cat $2 2>/dev/null | grep -c "$1")"; }
${inspect}`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, 'input', name), text);
  const unshare = ['unshare', '--mount', '--net', '--uts', '--pid', '--fork', 'sh', '-c', enterGuest];
  const [program = '', ...args] = process.getuid?.() === 0 ? unshare : ['sudo', '-n', ...unshare];
  const output = execFileSync(program, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
  return output.split('---\n').map((text): unknown => parse(text));
}

test('unquoted modes and booleans have the effect that cloud-init gives them', () => {
  const cloudConfig = readFileSync(new URL('../../../data/cloud-config.yaml', import.meta.url), 'utf8');
  const expected = {
    '/etc/course': '750',
    '/etc/course/token': '600',
    '/etc/course/second-token': '600',
    '/etc/sysctl.d/60-course.conf': '644',
    '/usr/local/sbin/course-setup': '755',
    course: expect.stringMatching(/^1\d{3} P$/),
    auditor: expect.stringMatching(/^1\d{3} L$/),
    '^auditor': '0',
  };
  const modes = Object.keys(expected).filter((key) => key.startsWith('/'));
  const inspect = `for path in ${modes.join(' ')}; do mode $path; done
account course; account auditor; contains ^auditor '/etc/sudoers.d/*'`;

  expect(buildAndClone({ cloudConfig }, inspect)).toEqual([expected, expected]);
});

test("the password and the apt settings survive a clone's first boot, and ciuser is the only user", () => {
  const cloudConfig = {
    password: 'change-me',
    chpasswd: { expire: false },
    ssh_pwauth: true,
    apt: {
      http_proxy: 'http://127.0.0.1:3142',
      conf: 'APT::Install-Recommends "0"; // it\'s smaller\n',
      primary: [{ arches: ['default'], uri: 'http://127.0.0.1/mirror' }],
    },
  };
  const inspect = `account admin; account debian; contains ^debian '/etc/sudoers.d/*'
contains 3142 /etc/apt/apt.conf.d/90cloud-init-aptproxy; contains Recommends /etc/apt/apt.conf.d/94cloud-init-config
contains 127.0.0.1/mirror '/etc/apt/sources.list /etc/apt/sources.list.d/*'
contains '^PasswordAuthentication yes' '/etc/ssh/sshd_config /etc/ssh/sshd_config.d/*'
contains change-me '/etc/cloud/cloud.cfg.d/*'`;
  const present = expect.stringMatching(/^[1-9]/);
  const expected = {
    admin: '1000 P',
    debian: '',
    '^debian': '0',
    3142: '1',
    Recommends: '1',
    '127.0.0.1/mirror': present,
    '^PasswordAuthentication yes': present,
    'change-me': '0',
  };

  expect(buildAndClone({ cloudConfig, options: { ciuser: 'admin' } }, inspect)).toEqual([expected, expected]);
});

test('a template has no user unless the recipe asks for one', () => {
  expect(buildAndClone({ cloudConfig: { runcmd: ['true'] } }, 'account debian')).toEqual([
    { debian: '' },
    { debian: '1000 L' },
  ]);
});

test("cloud-init renders the build's address for the VM's network device", () => {
  const options = { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0', nameserver: '127.0.5.2 127.0.5.3' };
  const buildAddress = 'ip=127.0.5.10/24,gw=127.0.5.1';
  const cwd = createInput(
    createCustomizationSeed({ instanceId: 'build', packages: [], options, buildAddress }),
  );
  const args = 'devel net-convert -p input/build/network-config -k yaml -d out -D debian -O netplan';

  execFileSync('cloud-init', args.split(' '), { cwd, stdio: 'pipe' });

  const netplan: unknown = parse(readFileSync(join(cwd, 'out/etc/netplan/50-cloud-init.yaml'), 'utf8'));
  const { eth0 } = z
    .object({ network: z.object({ ethernets: z.object({ eth0: z.unknown() }) }) })
    .parse(netplan).network.ethernets;
  expect(eth0).toMatchObject({
    match: { macaddress: 'bc:24:11:00:00:01' },
    addresses: ['127.0.5.10/24'],
    nameservers: { addresses: ['127.0.5.2', '127.0.5.3'] },
  });
  expect(JSON.stringify(eth0)).toContain('"127.0.5.1"');
});

/** Predicts what a source's packages and cloud-config do in a guest. Messages never quote it, because it may hold secrets. */
import { posix } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { z } from 'zod';
import { binarySchema } from '../../lib/cloud-config.ts';
import { listShellCommands } from '../../lib/shell-commands.ts';
import { arePublicKeys, mergedKeysSchema, type ImageSource } from './source.ts';

interface Customization {
  readonly packages: readonly string[];
  readonly cloudConfig?: Readonly<Record<string, unknown>> | undefined;
}

/** Returns whether the VM must be booted to apply packages or a cloud-config. */
export function needsCustomization({ packages, cloudConfig = {} }: Customization): boolean {
  return packages.length > 0 || Object.keys(cloudConfig).length > 0;
}

const fileSchema = z.object({
  path: z.string(),
  encoding: z.string().catch(''),
  content: z.unknown().optional(),
  permissions: z.unknown().optional(),
});

function listFiles({ cloudConfig }: Customization): { path: string; text: string; permissions?: unknown }[] {
  return [cloudConfig?.['write_files']].flat().map((entry) => {
    const { path = '', encoding = '', content = '', permissions } = fileSchema.safeParse(entry).data ?? {};
    const binary = binarySchema.safeParse(content).data?.['!!binary'];
    const text = binary ?? (typeof content === 'string' ? content : '');
    const bytes = Buffer.from(text, binary !== undefined || encoding.includes('64') ? 'base64' : 'utf8');
    try {
      const unpacked = encoding.includes('gz') ? gunzipSync(bytes, { maxOutputLength: 2 ** 20 }) : bytes;
      return { path, permissions, text: String(unpacked) };
    } catch {
      return { path, text: '' };
    }
  });
}

/** Only this many characters of a command are examined, which bounds the time that the patterns take. */
const maxLineLength = 2000;

/** Lists the commands that a build runs, including those of written shell scripts, with the entry that holds each. */
function listBuildCommands(source: Customization): { path: [string, number]; line: string }[] {
  const lists = mergedKeysSchema.safeParse(source.cloudConfig).data;
  const commands = (['bootcmd', 'runcmd'] as const).flatMap((list) =>
    (lists?.[list] ?? []).flatMap((entry, index) =>
      listShellCommands(Array.isArray(entry) ? entry.map(String) : (entry ?? '')).map((words) => ({
        path: [list, index] as [string, number],
        words,
      })),
    ),
  );
  const pending = new Map(listFiles(source).entries());
  // A script can call another one, which removes it from the map.
  for (let size = -1; size !== pending.size;) {
    size = pending.size;
    for (const [index, { path, text }] of pending) {
      const isCalled = commands.some(
        ({ words: [program = ''] }) => posix.basename(program) === posix.basename(path),
      );
      if (!(isCalled || path.startsWith('/var/lib/cloud/scripts/per-')) || /^#!(?!.*sh\b)/.test(text))
        continue;
      pending.delete(index);
      for (const words of listShellCommands(text)) commands.push({ path: ['write_files', index], words });
    }
  }
  return commands.map(({ path, words: [program = '', ...rest] }) => ({
    path,
    line: [/[ =]/.test(program) ? program : posix.basename(program), ...rest]
      .join(' ')
      .slice(0, maxLineLength),
  }));
}

/** Returns whether the customization installs or starts the QEMU guest agent. */
export function usesGuestAgent(source: Customization): boolean {
  const scripts = listFiles(source).filter(({ text }) => text.startsWith('#!'));
  return [
    JSON.stringify([source.packages, source.cloudConfig?.['packages']]),
    ...[
      ...listBuildCommands(source).map(({ line }) => line),
      ...scripts.flatMap(({ text }) => listShellCommands(text).map((words) => words.join(' '))),
    ].filter(
      (line) => !/^(echo|printf|grep|rm) | (\w*remove|purge|erase|del|rm|disable|mask|stop) /.test(line),
    ),
  ].some((text) => text.includes('qemu-guest-agent'));
}

const fatalCommands = [
  [
    /^((reboot|poweroff|halt|shutdown)(?!.* (-[ckw]|--help|--show)\b)|(tel)?init [06]|kexec -e|systemctl( -\S+)* ((soft-)?reboot|poweroff|halt|kexec|(start|isolate) (reboot|poweroff|halt)\.target))( |$)/,
    'must not restart or stop the guest; remove the command, because the build powers the guest off itself and every clone boots afresh',
  ],
  [
    /^(cloud-init .*\bstatus|systemctl .*is-system-running)\b.* (--wait|-w)\b/,
    'must not wait for cloud-init, which would wait for itself; remove the command',
  ],
  [
    /^(cloud-init( -\S+)* clean|touch \S*cloud-init\.disabled|(apt(-get)?|dnf|yum|systemctl) .*\b(purge|remove|disable|mask) (.* )?cloud-init(\.\w+)?)( |$)/,
    'must not clean, disable or remove cloud-init; remove the command, because the build resets cloud-init itself and every clone needs it',
  ],
] as const;

/** Lists the settings with which a build cannot succeed. Paths are relative to the source. */
export function findFatalSettings(source: ImageSource): { path: (string | number)[]; message: string }[] {
  const isAgentOff = /(^|,)(enabled=)?(0|false|no|off)(,|$)/.test(String(source.options.agent));
  const issues = listBuildCommands(source).flatMap(({ path, line }) => {
    const message =
      isAgentOff && /^systemctl (?=.*(start|enable.*--now|--now.*enable)\b).*qemu-guest-agent/.test(line)
        ? 'must not start the guest agent while options.agent is off; remove that option'
        : fatalCommands.find(([pattern]) => pattern.test(line))?.[1];
    return message === undefined ? [] : [{ path: ['cloudConfig', ...path], message }];
  });
  if (!arePublicKeys([source.options.sshkeys ?? []].flat().join('\n')))
    issues.push({
      path: ['options', 'sshkeys'],
      message: 'must be complete public keys in OpenSSH format, one per line',
    });
  if (source.options.kvm === false && /(^|,)(cputype=)?host(,|$)/.test(source.options.cpu ?? ''))
    issues.push({
      path: ['options', 'cpu'],
      message: 'must not be "host" while options.kvm is off; use "max"',
    });
  return [...new Map(issues.map((issue) => [issue.path.join(), issue])).values()];
}

const undone = "is undone by a clone's first boot";
const hostName = `${undone}, which sets the host name to the VM's name`;
const hosts = `${undone}, because Proxmox has cloud-init rewrite /etc/hosts; edit /etc/cloud/templates/hosts.*.tmpl instead`;
const identity = 'is removed after the customization, so that every clone gets its own identity';
const network =
  'does not configure the network; use options.ipconfig0 for clones and buildAddress for the build';
const decimalMode = 'has a decimal number as its permissions; write an octal text, such as "0644"';
const jinjaVariable = /\{\{-? *(v1\.|ds\.|merged_\w*cfg|(local_hostname|instance_id|distro\w*)\b)/;
const undoneFiles = [
  [/^\/etc\/hosts$/, hosts],
  [/^\/etc\/hostname$/, hostName],
  [/^\/etc\/(machine-id$|ssh\/ssh_host_)/, identity],
  [
    /^\/etc\/(netplan|network|apt\/apt.conf.d)\/.*cloud-init/,
    `${undone}; choose a file name without "cloud-init"`,
  ],
] as const;

/** Describes each setting that will not have the effect that it suggests. Each message starts with the setting's path. */
export function listSourceWarnings(source: ImageSource): string[] {
  const { options, buildAddress, cloudConfig: config = {} } = source;
  const isStatic = /\bip6?=[^,]*\//.test(options.ipconfig0 ?? '');
  const boots = needsCustomization(source);
  const isRenamed = config['preserve_hostname'] !== true;
  const buildAdvice =
    boots && !buildAddress
      ? '. It does not apply to the build, which uses DHCP unless buildAddress is set'
      : '';
  const warnings = [
    isStatic &&
      `options.ipconfig0 gives every clone the same address unless the clone overrides it${buildAdvice}`,
    boots &&
      buildAddress &&
      !options.nameserver &&
      'buildAddress leaves the build without DNS; set options.nameserver',
    ...['hostname', 'fqdn'].map((key) => key in config && isRenamed && `cloudConfig.${key} ${hostName}`),
    config['manage_etc_hosts'] !== undefined &&
      config['manage_etc_hosts'] !== true &&
      `cloudConfig.manage_etc_hosts ${hosts}`,
    // In a mapping, the "## template: jinja" header is lost as a comment.
    ...Object.keys(config).map(
      (key) =>
        jinjaVariable.test(JSON.stringify(config[key])) &&
        `cloudConfig.${key} has a Jinja variable, which is not replaced; use "cloud-init query" in a command`,
    ),
    'ssh_keys' in config && `cloudConfig.ssh_keys ${identity}`,
    'network' in config && `cloudConfig.network ${network}`,
    ...listFiles(source).map(({ path, permissions }, index) => {
      const isDecimal = typeof permissions === 'number' && /^[67][0-7]{2}$/.test(String(permissions));
      const reason = isDecimal ? decimalMode : undoneFiles.find(([pattern]) => pattern.test(path))?.[1];
      return reason && `cloudConfig.write_files[${index}] ${reason}`;
    }),
    ...listBuildCommands(source).map(({ path: [list, index], line }) => {
      const reason = /(>|^(tee|sed -i).* ) ?\/etc\/hosts( |$)/.test(line)
        ? hosts
        : isRenamed && /^hostnamectl (set-)?hostname /.test(line) && hostName;
      return reason && `cloudConfig.${list}[${index}] ${reason}`;
    }),
  ];
  return [...new Set(warnings.filter((warning) => typeof warning === 'string'))];
}

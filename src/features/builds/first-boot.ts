/**
 * cloud-init runs again on each clone, with the image's defaults and Proxmox's user data (`users: [default]`, and `user`
 * if `ciuser` is set). These rules make the customization and that boot agree.
 */
import { z } from 'zod';

type CloudConfig = Readonly<Record<string, unknown>>;

const mapping = z.record(z.string(), z.unknown());
const imageUser = '(debian|ubuntu|almalinux|rocky|cloud-user|centos|fedora|alpine|arch|opensuse)';
/** Matches a use of an image's own account in JSON, but not the distribution's name in a URL or a text. */
const imageUserReference = new RegExp(
  String.raw`(/home/|~|"owner":"|"groups":[^\]]*"|\b(usermod|adduser|g?passwd|chown|chsh|su|runuser|loginctl|sudo -\w*u)\b((?!\\n|"[\]}])[^;&|]){0,80}?[ ":])${imageUser}(?![\w.-])|"${imageUser}:`,
);
const passwordChange = /\bchpasswd\b(?!":\{"expire":\w+\})|passwd\W+-stdin|usermod\W+(-p|--password)\b/;

/** Returns the settings of the account that is the default user on a clone, as far as the cloud-config has any. */
function findDefaultUser(config: CloudConfig, ciuser: string | undefined): CloudConfig | undefined {
  const { users, user = mapping.safeParse(config['system_info']).data?.['default_user'] } = config;
  if (user) return typeof user === 'string' ? { name: user } : mapping.safeParse(user).data;
  const name = new RegExp(`^(default|${imageUser})$`);
  return [users]
    .flat()
    .map((entry) => mapping.safeParse(entry).data)
    .find((entry) => (ciuser ? entry?.['name'] === ciuser : name.test(String(entry?.['name']))));
}

/** Returns the keys that make the build create `ciuser` as the default user, or no default user if nothing needs one. */
export function chooseDefaultUser(config: CloudConfig, ciuser: string | undefined): CloudConfig {
  const lacksDefault = 'users' in config && !/\bdefault\b/.test(JSON.stringify(config['users']));
  const text = JSON.stringify({ ...config, users: undefined });
  if ('user' in config || lacksDefault || imageUserReference.test(text)) return {};
  if (ciuser) return { user: { ...findDefaultUser(config, ciuser), name: ciuser } };
  const needs = pick(config, /^(users|password|chpasswd|ssh_authorized_keys|ssh_import_id|system_info)$/);
  // The schema of cloud-init 22 rejects an empty list, but accepts an entry that lists no names.
  return Object.keys(needs).length > 0 ? {} : { users: [[]] };
}

/** The keys whose modules would apply the image's default on a clone. They need no network and hold no password. */
const keptKeys =
  /^(locale(_configfile)?|timezone|ssh_pwauth|ssh_genkeytypes|disable_root(_opts)?|preserve_hostname|prefer_fqdn_over_hostname|growpart|resize_rootfs|grub[-_]dpkg|apt_(\w*proxy|mirror|pipelining|\w+_sources_list))$/;

/** Returns the cloud-init defaults that stop a clone's first boot from undoing the cloud-config. Empty if none are needed. */
export function listCloneDefaults(config: CloudConfig, ciuser: string | undefined): CloudConfig {
  const defaults = pick(config, keptKeys);
  const text = JSON.stringify(config);
  const apt = mapping.safeParse(config['apt']).data ?? {};
  const keptApt = pick(apt, /^(\w*proxy|conf)$/);
  const setsSources =
    Object.keys(apt).some((key) => /^(primary|security|disable_suites|\w*sources_list)$/.test(key)) ||
    /\/etc\/apt\/(mirrors|sources\.list(?!\.d)|sources\.list\.d\/(debian|ubuntu)\.sources)/.test(text);
  // Debian's images generate mirror lists instead of a source list.
  if (setsSources) Object.assign(keptApt, { preserve_sources_list: true, generate_mirrorlists: false });
  if (Object.keys(keptApt).length > 0) defaults['apt'] = keptApt;

  const own = findDefaultUser(config, ciuser) ?? {};
  const user = pick(own, 'user' in config || 'system_info' in config ? /^(name|sudo)$/ : /^sudo$/);
  const setsPassword = 'password' in config || passwordChange.test(text);
  if (setsPassword || (own['lock_passwd'] ?? own['lock-passwd']) === false) user['lock_passwd'] = false;
  if (Object.keys(user).length > 0) defaults['system_info'] = { default_user: user };
  return defaults;
}

function pick(values: CloudConfig, keys: RegExp): Record<string, unknown> {
  return Object.fromEntries(Object.entries(values).filter(([key]) => keys.test(key)));
}

// NoCloud seeds for the two boots of a build. Proxmox reports only whether a guest runs, so a guest signals success by
// powering itself off. After a failure it keeps running and prints the reason on its console.
// The scripts need only a POSIX shell, GNU coreutils and the Python interpreter that cloud-init itself needs.
import { stringify } from 'yaml';
import type { z } from 'zod';
import { binarySchema } from '../../../lib/cloud-config.ts';
import { quoteShell } from '../../../lib/shell.ts';
import { mergedKeysSchema } from '../../families/index.ts';
import { chooseDefaultUser, listCloneDefaults } from '../first-boot.ts';
import { createIso } from './iso.ts';

/** Holds the instance ID of the last customization that ran to its end. */
const COMPLETION_MARKER = '/var/lib/template-hub-customized';
/** Prefix of the files that hold the number of the running `bootcmd` or `runcmd` entry, and finally "done". */
const PROGRESS_PREFIX = '/run/template-hub-';

/**
 * Exits with the errors of all cloud-init stages, if any. Since 23.4, cloud-init also lists log messages by level as
 * "recoverable errors". Warnings and deprecations are ignored, because unmodified images produce them.
 *
 * @see https://docs.cloud-init.io/en/latest/explanation/failure_states.html
 */
const CHECK_STATUS = `python3 -I - <<'PYTHON'
import json, sys
status = json.load(open("/run/cloud-init/status.json"))["v1"]
errors = []
for name in ("init-local", "init", "modules-config", "modules-final"):
    stage = status.get(name) or {}
    logged = stage.get("recoverable_errors") or {}
    found = stage.get("errors", []) + logged.get("ERROR", []) + logged.get("CRITICAL", [])
    if not stage.get("finished") and (stage.get("start") or name != "init-local"):
        found.append("The stage did not finish.")
    errors += ["cloud-init stage %s: %s" % (name, error) for error in found]
errors = errors or json.load(open("/run/cloud-init/result.json"))["v1"]["errors"]
sys.exit("\\n".join(map(str, errors)) if errors else 0)
PYTHON`;

const CHECK_COMMANDS = `for list in bootcmd runcmd; do
  entry=$(cat ${PROGRESS_PREFIX}$list 2>/dev/null) || { echo "The $list commands did not run."; failed=1; continue; }
  [ "$entry" = done ] || { echo "Entry $entry of $list failed or ended the script."; failed=1; }
done`;

/**
 * Removes the identity of the build guest and the files that hold the user data.
 *
 * - systemd saves a random seed when its service stops, so the service is stopped first.
 * - `cloud-init clean` is not used: it also deletes /var/lib/cloud/scripts, which a customization may have filled, and
 *   it does not overwrite files before it deletes them.
 * - cloud-init rewrites its cache during a boot, which leaves a copy of the user data in free blocks. `fstrim` drops
 *   those blocks only if the disk has `discard=on` and its storage supports that.
 * - The machine ID is emptied in place, which keeps its SELinux label. If it were missing or "uninitialized", systemd
 *   would enable all preset units again and could prompt for settings on the console.
 *
 * @see https://systemd.io/BUILDING_IMAGES/
 */
const CLEAN_UP = `if systemctl --quiet is-active systemd-random-seed.service; then
  systemctl stop systemd-random-seed.service
fi
journalctl --relinquish-var || true
for path in /etc/ssh/ssh_host_* /var/lib/systemd/random-seed /var/lib/systemd/credential.secret \\
  /var/lib/cloud/* /var/log/cloud-init* /var/log/journal/*; do
  case $path in */cloud/scripts | */cloud/seed) continue ;; esac
  [ ! -e "$path" ] || find "$path" -type f -exec shred --iterations=0 --zero {} +
  rm -rf "$path"
done
[ -L /var/lib/dbus/machine-id ] || rm -f /var/lib/dbus/machine-id
truncate --size=0 /etc/machine-id
sync
fstrim --all || true`;

/** The files in which cloud-init's network renderers store an address. A clone's first boot writes its own. */
const REMOVE_ADDRESS = `rm -f /etc/netplan/50-cloud-init.yaml /etc/network/interfaces.d/50-cloud-init* \\
  /etc/systemd/network/10-cloud-init-* /etc/NetworkManager/system-connections/cloud-init-* \\
  /etc/sysconfig/network-scripts/ifcfg-eth0 /etc/udev/rules.d/70-persistent-net.rules`;

interface SeedInput {
  /** cloud-init instance ID: letters, digits and hyphens. Use a different one for each boot. */
  readonly instanceId: string;
  /** The guest's Proxmox options, of which `ciuser`, `net0`, `nameserver` and `searchdomain` are used. */
  readonly options?: Readonly<Record<string, string | undefined>>;
  /** The guest's address during this boot, as `ip=<CIDR>[,gw=<address>]`. By default, the guest uses DHCP. */
  readonly buildAddress?: string | undefined;
}

/**
 * Creates the seed ISO that customizes an image. If cloud-init reports no error and every `bootcmd` and `runcmd` entry
 * succeeds, the guest removes its machine ID, SSH host keys, random seed and cloud-init state, and powers itself off.
 *
 * @param input.packages - Installed in addition to the packages in `cloudConfig`.
 * @param input.cloudConfig - The user's validated cloud-config. Its `power_state` and `package_reboot_if_required` are ignored.
 *   The ISO contains it in clear text.
 */
export function createCustomizationSeed(
  input: SeedInput & {
    packages: readonly string[];
    cloudConfig?: Readonly<Record<string, unknown>> | undefined;
  },
): Uint8Array {
  const merged = mergedKeysSchema.parse(input.cloudConfig ?? {});
  const packages = [...new Set([...input.packages, ...(merged.packages ?? [])])];
  const { cloudConfig = {}, options: { ciuser } = {} } = input;
  const defaults = listCloneDefaults(cloudConfig, ciuser);
  const finalSteps = [
    // Written last, because the later stages of this boot would read the file, too.
    Object.keys(defaults).length > 0 &&
      `printf %s ${quoteShell(toYaml(defaults))} >/etc/cloud/cloud.cfg.d/95-template-hub.cfg`,
    input.buildAddress && REMOVE_ADDRESS,
    CLEAN_UP,
    `echo ${input.instanceId} >${COMPLETION_MARKER}`,
  ];
  return createSeed(input, {
    ...cloudConfig,
    ...chooseDefaultUser(cloudConfig, ciuser),
    // The cloud-init schema rejects an empty list.
    packages: packages.length > 0 ? packages : undefined,
    // cloud-init forgets the errors of the previous boot. The guest is about to power off anyway.
    package_reboot_if_required: false,
    apt_reboot_if_required: undefined,
    bootcmd: stopAtFirstFailure('bootcmd', merged.bootcmd),
    runcmd: stopAtFirstFailure('runcmd', merged.runcmd),
    power_state: powerOffAfter('customization', finalSteps.filter(Boolean).join('\n')),
  });
}

/**
 * Creates the seed ISO for a boot test, which needs no Internet access. The guest powers itself off if cloud-init runs
 * all stages without an error.
 *
 * @param input.customizationId - Instance ID of a customization that must have run to its end. A QEMU process that is
 *   killed during the customization looks like a power-off, so only this test can detect the interruption.
 */
export function createBootTestSeed(input: SeedInput & { customizationId?: string }): Uint8Array {
  const checkCustomization =
    input.customizationId === undefined
      ? ''
      : `if [ "$(cat ${COMPLETION_MARKER} 2>/dev/null)" != ${input.customizationId} ]; then
  echo "The customization of this image did not run to its end."
  exit 1
fi`;
  return createSeed(input, {
    // An image can enable these in its own configuration.
    package_update: false,
    package_upgrade: false,
    bootcmd: stopAtFirstFailure('bootcmd', []),
    runcmd: stopAtFirstFailure('runcmd', []),
    power_state: powerOffAfter('boot test', checkCustomization),
  });
}

/**
 * Makes a command list fail at its first failing entry. cloud-init joins the entries into one script and sees only the
 * exit status of the last one. `set -e` alone is not enough: it ignores a failure of `a` in `a && b`, and an entry can
 * turn it off. `eval` keeps variables and the working directory, and turns an incomplete entry into a syntax error.
 */
function stopAtFirstFailure(
  list: 'bootcmd' | 'runcmd',
  entries: z.infer<typeof mergedKeysSchema>['runcmd'],
): unknown[] {
  const record = (progress: number | 'done'): string => `echo ${progress} >${PROGRESS_PREFIX}${list}`;
  const commands = (entries ?? []).flatMap((entry, index) =>
    entry === null
      ? []
      : [record(index + 1), typeof entry === 'string' ? ['eval', entry] : entry, 'test $? -eq 0 || exit 1'],
  );
  return ['set -e', ...commands, record('done')];
}

/**
 * Returns a `power_state` that powers off only if cloud-init, the command lists and then `finalScript` succeed.
 * cloud-init evaluates the condition in a child process after it has exited, so its status files are complete.
 *
 * @see https://docs.cloud-init.io/en/latest/reference/modules.html#power-state-change
 */
function powerOffAfter(activity: string, finalScript: string): Record<string, unknown> {
  // `set -e` has no effect in a function whose status is tested, so the status is read from `$?` afterwards.
  const condition = `finish() {
set -e
failed=0
${CHECK_COMMANDS}
${CHECK_STATUS}
[ $failed -eq 0 ]
${finalScript}
}
reason=$(finish 2>&1)
[ $? -ne 0 ] || exit 0
printf '\\nTemplate Hub: the ${activity} failed.\\n%s\\n' "$reason" >/dev/console
exit 1
`;
  // `timeout` is the number of seconds to wait for cloud-init to exit. The default of 30 is short on a busy node.
  return { mode: 'poweroff', timeout: 600, condition };
}

/** @see https://docs.cloud-init.io/en/latest/reference/datasources/nocloud.html */
function createSeed(input: SeedInput, cloudConfig: Record<string, unknown>): Uint8Array {
  const { instanceId, buildAddress } = input;
  return createIso('cidata', [
    { name: 'meta-data', content: Buffer.from(toYaml({ 'instance-id': instanceId })) },
    { name: 'user-data', content: Buffer.from(`#cloud-config\n${toYaml(cloudConfig)}`) },
    ...(buildAddress
      ? [{ name: 'network-config', content: Buffer.from(toYaml(describeNetwork(input))) }]
      : []),
  ]);
}

/** @see https://docs.cloud-init.io/en/latest/reference/network-config-format-v1.html */
function describeNetwork({ buildAddress = '', options = {} }: SeedInput): unknown {
  const [address, gateway] = buildAddress.replace('ip=', '').split(',gw=');
  const list = (key: string) => options[key]?.match(/[^\s,;]+/g) ?? undefined;
  const subnet = {
    type: 'static',
    address,
    gateway,
    dns_nameservers: list('nameserver'),
    dns_search: list('searchdomain'),
  };
  // The interface's name depends on the image, so cloud-init finds it by its MAC address and renames it.
  const mac = /(?:[\da-f]{2}:){5}[\da-f]{2}/.exec(options['net0']?.toLowerCase() ?? '')?.[0];
  return { version: 1, config: [{ type: 'physical', name: 'eth0', mac_address: mac, subnets: [subnet] }] };
}

/** cloud-init reads YAML 1.1, in which unquoted strings such as `no`, `0644` and `12:30` are not strings. */
function toYaml(value: unknown): string {
  return stringify(value, restoreBinary, {
    version: '1.1',
    defaultKeyType: 'PLAIN',
    defaultStringType: 'QUOTE_DOUBLE',
    doubleQuotedAsJSON: true,
    aliasDuplicateObjects: false,
  });
}

function restoreBinary(_key: unknown, value: unknown): unknown {
  const base64 = binarySchema.safeParse(value).data?.['!!binary'];
  return base64 === undefined ? value : Buffer.from(base64, 'base64');
}

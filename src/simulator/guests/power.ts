import { isOlderVersion } from '../../lib/compare.ts';
import type { Cluster } from '../engine/cluster.ts';
import { isCdrom, isCloudinit, listDrives, parseVolumeId } from '../engine/drives.ts';
import { isTemplate, type Guest } from '../engine/guests.ts';
import { listBridges, readBridge } from '../engine/networks.ts';
import { parseProperties } from '../engine/property-string.ts';
import { serverError } from '../errors.ts';
import { holdsDisks } from '../storage/content.ts';
import { measureData } from '../storage/copy.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import { requireVolume } from '../storage/volumes.ts';
import { applyPending } from './config-change.ts';
import { needsCpuFlag } from './cpu.ts';
import { requireUnlocked, withGuestLock } from './guest-lock.ts';
import { type HostDevice, hasMapping, listHostDevices } from './host-devices.ts';
import { applySeed } from './seed-boot.ts';

const startTime = 300;
/** Milliseconds that a guest OS needs to shut down. */
const shutdownTime = 3_000;

export async function startGuest(call: StorageCall, guest: Guest): Promise<void> {
  const isVm = guest.type === 'qemu';
  await withGuestLock(call, { type: guest.type, vmid: guest.vmid }, async () => {
    if (isTemplate(guest)) {
      throw serverError(
        isVm ? `you can't start a vm if it's a template` : `you can't start a CT if it's a template`,
      );
    }
    requireUnlocked(guest);
    if (guest.running) throw serverError(`${isVm ? 'VM' : 'CT'} ${guest.vmid} already running`);
    if (listDrives(guest.config).some(isCloudinit)) generateCloudinit(call, guest);
    checkStart(call, guest);
    await call.worker.sleep(startTime);
    void runGuest(call.cluster, guest);
  });
}

/** Powers a guest on. If a cloud-init seed says so, the guest later powers itself off without a task. */
export async function runGuest(cluster: Cluster, guest: Guest): Promise<void> {
  setRunning(cluster, guest, true);
  if (await applySeed(cluster, guest)) setRunning(cluster, guest, false);
}

/** Stops a guest without a graceful shutdown. Does nothing if the guest is already stopped. */
export async function stopGuest(call: StorageCall, guest: Guest): Promise<void> {
  await withGuestLock(call, { type: guest.type, vmid: guest.vmid }, async () => {
    if (!guest.running) return;
    requireUnlocked(guest);
    await call.worker.sleep(startTime);
    setRunning(call.cluster, guest, false);
  });
}

/** Shuts down a guest, waiting up to `timeout` seconds. A VM with empty disks ignores the request. */
export async function shutDownGuest(
  call: StorageCall,
  guest: Guest,
  { timeout, force }: { readonly timeout: number; readonly force: boolean },
): Promise<void> {
  await withGuestLock(call, { type: guest.type, vmid: guest.vmid }, async () => {
    if (!guest.running) return;
    requireUnlocked(guest);
    const ignores = call.cluster.faults.find('ignores-shutdown', ({ vmid }) => vmid === guest.vmid);
    const responds = !ignores && hasSystem(call.cluster, guest) && timeout * 1000 >= shutdownTime;
    await call.worker.sleep(responds ? shutdownTime : timeout * 1000);
    if (!responds && !force) throw serverError('VM quit/powerdown failed - got timeout');
    setRunning(call.cluster, guest, false);
  });
}

/** Sets the power state directly, without a task. */
export function setRunning(cluster: Cluster, guest: Guest, running: boolean, uptime = 0): void {
  cluster.guests.change(guest, () => {
    guest.running = running;
    if (!running) applyPending(guest);
    guest.startedAt = running ? cluster.nowSeconds() - uptime : 0;
    guest.pid = running ? cluster.nextPid(guest.node) : 0;
  });
}

function hasSystem(cluster: Cluster, guest: Guest): boolean {
  if (guest.type === 'lxc') return true;
  return listDrives(guest.config)
    .map((drive) => cluster.volumes.findById(drive.volume, guest.node))
    .some((volume) => volume !== undefined && measureData(cluster, volume) > 0);
}

/** Throws if a resource needed to start the guest is missing. Checks run in the same order as in Proxmox. */
function checkStart(call: StorageCall, guest: Guest): void {
  if (guest.type === 'lxc') {
    checkContainerStart(call, guest);
    return;
  }
  checkHookScript(call, guest);
  checkMachine(call.cluster, guest);
  checkKvm(call, guest);
  for (const device of listHostDevices(guest.config)) checkDevice(call, device);
  checkCpuCount(call, guest);
  for (const volume of listStartVolumes(guest)) requireContent(call, volume);
  if (call.cluster.behaviourOn(call.node).readsBridgeSize) requireReadableBridges(call, guest);
  for (const volume of listStartVolumes(guest)) requireVolume(call, volume);
  connectNics(call, guest);
  checkCpu(call, guest);
}

function checkKvm({ cluster, node }: StorageCall, { config }: Guest): void {
  if (cluster.requireNode(node).kvm || config.get('kvm') === '0') return;
  throw serverError(
    'KVM virtualisation configured, but not available. Either disable in VM configuration or enable in BIOS.',
  );
}

/** The limit applies to all CPUs of the VM, even if `vcpus` plugs in fewer. */
function checkCpuCount({ cluster, node }: StorageCall, { config }: Guest): void {
  const { cpus } = cluster.requireNode(node);
  if (Number(config.get('sockets') ?? 1) * Number(config.get('cores') ?? 1) > cpus)
    throw serverError(`MAX ${cpus} vcpus allowed per VM on this node`);
}

function checkCpu({ cluster, node, worker }: StorageCall, { config }: Guest): void {
  if (
    config.get('kvm') === '0' &&
    parseProperties(config.get('cpu') ?? '', 'cputype').get('cputype') === 'host'
  ) {
    worker.log("kvm: CPU model 'host' requires KVM or HVF");
    throw serverError('start failed: QEMU exited with code 1');
  }
  const missing = cluster.requireNode(node).missingCpuFlags.filter((flag) => needsCpuFlag(config, flag));
  if (missing.length === 0) return;
  for (const flag of missing) worker.log(`kvm: warning: host doesn't support requested feature: ${flag}`);
  worker.log("kvm: Host doesn't support requested features");
  throw serverError('start failed: QEMU exited with code 1');
}

/** Generates the cloud-init drive's content. Throws if a custom snippet is missing or is not a snippet. */
function generateCloudinit(call: StorageCall, { config }: Guest): void {
  const files = parseProperties(config.get('cicustom') ?? '', '');
  for (const key of ['network', 'user', 'meta', 'vendor']) {
    const volume = files.get(key);
    if (volume === undefined) continue;
    requireVolume(call, volume);
    if (!volume.includes(':snippets/')) throw serverError(`${volume} is not in the snippets directory`);
  }
  call.worker.log('generating cloud-init ISO');
}

function checkHookScript({ cluster, node }: StorageCall, { vmid, config }: Guest): void {
  const script = config.get('hookscript');
  const id = script === undefined ? undefined : parseVolumeId(script);
  if (!id || cluster.volumes.find(id.storage, id.name, node)) return;
  const isKnown = cluster.storages.has(id.storage);
  const issue = isKnown ? `script '${script}' does not exist` : `storage '${id.storage}' does not exist`;
  throw serverError(`hookscript error for ${vmid} on pre-start: ${issue}\n\n`);
}

function checkDevice({ cluster, node }: StorageCall, { kind, host, mapping, isEmulated }: HostDevice): void {
  if (mapping && !hasMapping(cluster, mapping, node)) {
    const label = { pci: 'PCI device', usb: 'USB device', dir: 'Directory' }[mapping.type];
    throw serverError(`${label} mapping not found for '${mapping.id}'`);
  }
  if (kind === 'hostpci')
    for (const address of host?.split(';') ?? []) requirePci(cluster.nodes.get(node)?.pci, address);
  if (kind === 'serial' && !isEmulated && !/^\/dev\/ttyS[0-3]$/.test(host ?? ''))
    throw serverError('no such serial device');
  if (kind === 'parallel') throw serverError('no such parallel device');
}

/** Throws if the PCI device is missing. `01:00` matches any function of `0000:01:00`. */
function requirePci(available: readonly string[] | undefined, address: string): void {
  const full = address.split(':').length > 2 ? address : `0000:${address}`;
  if (!available?.some((device) => device.startsWith(full)))
    throw serverError(`no PCI device found for '${address}'`);
}

function listStartVolumes({ config }: Guest): string[] {
  return listDrives(config)
    .filter((drive) => !isCloudinit(drive) && parseVolumeId(drive.volume) !== undefined)
    .map((drive) => drive.volume);
}

function requireContent({ cluster }: StorageCall, volume: string): void {
  const id = parseVolumeId(volume);
  if (!id) return;
  const kind = id.name.startsWith('iso/') ? 'iso' : 'images';
  const storage = cluster.requireStorage(id.storage);
  if (!(kind === 'iso' ? storage.content.includes(kind) : holdsDisks(storage, 'qemu'))) {
    throw serverError(`storage '${id.storage}' does not support content-type '${kind}'`);
  }
}

/** Lists the NICs whose bridge does not exist on the node. */
function listNicsWithoutBridge({ cluster, node }: StorageCall, { config }: Guest) {
  const available = listBridges(cluster, node);
  return [...config].flatMap(([key, value]) => {
    const bridge = readBridge(key, value);
    return bridge === undefined || available.includes(bridge) ? [] : [{ key, value, bridge }];
  });
}

/** Throws if the bridge of a virtio NIC is missing, as Proxmox VE 9 does before starting QEMU. */
function requireReadableBridges(call: StorageCall, guest: Guest): void {
  const missing = listNicsWithoutBridge(call, guest).find(({ value }) => isVirtio(value));
  if (missing) throw serverError(`bridge '${missing.bridge}' does not exist`);
}

/** Simulates the network script that QEMU runs, which fails if a bridge is missing. */
function connectNics(call: StorageCall, guest: Guest): void {
  const [missing] = listNicsWithoutBridge(call, guest);
  if (!missing) return;
  const { key, value, bridge } = missing;
  const folder =
    call.cluster.behaviourOn(call.node).major < 8 ? '/var/lib/qemu-server' : '/usr/libexec/qemu-server';
  const card = `tap${guest.vmid}i${key.slice(3)}`;
  const fast = isVirtio(value) ? ',vhost=on' : '';
  const netdev = `type=tap,id=${key},ifname=${card},script=${folder}/pve-bridge,downscript=${folder}/pve-bridgedown${fast}`;
  call.worker.log(`bridge '${bridge}' does not exist`);
  call.worker.log(`kvm: -netdev ${netdev}: network script ${folder}/pve-bridge failed with status 512`);
  throw serverError('start failed: QEMU exited with code 1');
}

function isVirtio(line: string): boolean {
  return /^(?:model=)?virtio(?:=|,|$)/.test(line);
}

function checkContainerStart(call: StorageCall, guest: Guest): void {
  for (const drive of listDrives(guest.config)) {
    if (parseVolumeId(drive.volume) && !isCdrom(drive)) requireVolume(call, drive.volume);
  }
  checkHookScript(call, guest);
  const [missing] = listNicsWithoutBridge(call, guest);
  if (!missing) return;
  call.worker.log(`bridge '${missing.bridge}' does not exist`);
  throw serverError(`startup for container '${guest.vmid}' failed`);
}

function checkMachine(cluster: Cluster, { config, node }: Guest): void {
  const installed = cluster.world.qemu ?? cluster.behaviourOn(node).qemu;
  const type = parseProperties(config.get('machine') ?? '', 'type').get('type') ?? '';
  if (isOlderVersion(installed, /-(\d+\.\d+)/.exec(type)?.[1] ?? installed))
    throw serverError(`Installed QEMU version '${installed}' is too old to run machine type '${type}'`);
}

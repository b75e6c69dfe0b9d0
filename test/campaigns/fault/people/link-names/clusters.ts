/** Two linked clusters with default settings, and a record of the templates that people have made in them. */
import { readImage } from '../../../../support/oracle/disks.ts';
import type { SimulatedLab } from '../../../../workflows/support/simulated-lab.ts';
import type { Log } from '../session.ts';
import { describeGuest, type Guest } from '../world.ts';

export const source = { clusterId: 'lab', node: 'pve1' } as const;
export const target = { clusterId: 'edge', node: 'edge1' } as const;
export type Side = typeof source | typeof target;

/** A template that people have made. */
export interface Made {
  readonly side: Side;
  readonly vmid: number;
  /** No other template that people have made has this image, because a copy made by hand may have been changed. */
  readonly image: string;
  /** The sitting in which people made it. Hours lie between two sittings, and minutes between the steps of one. */
  readonly sitting: number;
  /** Whether it came straight from a backup, so that nobody but people can tell how old its image is. */
  readonly isRestored: boolean;
  /** Whether that backup has the notes of a copy, so that it may be the copy's own, restored with `--unique`. */
  readonly hasCopyNotes: boolean;
  name: string;
  /** `deleted` leaves its copies behind. People have `abandoned` it if they have replaced it or removed those too. */
  state: 'present' | 'deleted' | 'abandoned';
  /** In the target: whether its name must give it. */
  ownsName: boolean;
  /** In the target: the other images that had its name when it got that name, and have had it since. */
  rivals: string[];
}

interface NewTemplate {
  readonly vmid?: number;
  /** The template whose settings and notes it inherits. */
  readonly from?: Guest;
  /** Whether it is restored from a backup of `from`, which also keeps the UUID and the MAC address. */
  readonly isRestored?: boolean;
}

const firstVmid = 9000;

/** Changes the clusters as people do, without Template Hub's knowledge. */
export class LinkedClusters {
  readonly made: Made[] = [];
  /** The link copies that people have deleted. */
  readonly deletedCopies: Guest[] = [];
  /** The number of changes so far. */
  changes = 0;
  sitting = 0;
  readonly lab: SimulatedLab;
  readonly #type: 'qemu' | 'lxc';
  readonly #log: Log | undefined;

  constructor(lab: SimulatedLab, type: 'qemu' | 'lxc', log?: Log) {
    this.lab = lab;
    this.#type = type;
    this.#log = log;
  }

  listTemplates({ clusterId }: Side): Guest[] {
    const clusters = this.lab.simulator.state().clusters.filter(({ id }) => id === clusterId);
    return clusters.flatMap((cluster) =>
      cluster.guests
        .filter(({ template }) => template)
        .map((guest) => ({
          ...guest,
          clusterId,
          id: `${clusterId}/${guest.vmid}`,
          image: readImage(guest, cluster),
        })),
    );
  }

  listMade(side: Side, ...states: Made['state'][]): Made[] {
    return this.made.filter((made) => made.side === side && states.includes(made.state));
  }

  /** Finds an existing original. People give no two of their own in one cluster the same name. */
  find(side: Side, name: string): Made | undefined {
    return this.listMade(side, 'present').find((made) => made.name === name);
  }

  findGuest({ side, vmid }: Made): Guest | undefined {
    return this.listTemplates(side).find((guest) => guest.vmid === vmid);
  }

  /** Finds the template that has brought the image of a name in the source to the target. */
  findLinkCopy(name: string): Guest | undefined {
    const original = this.find(source, name);
    return this.listTemplates(target).find(
      ({ image, node }) => image === original?.image && node === target.node,
    );
  }

  /** Lists the other images that a tool finds in Proxmox under a template's name. */
  listRivals({ side, name, image }: Made): string[] {
    return this.listTemplates(side)
      .filter((guest) => [name, `${name}-replica`].includes(guest.name) && guest.image !== image)
      .flatMap((guest) => guest.image ?? []);
  }

  async add(side: Side, name: string, { vmid, from, isRestored = false }: NewTemplate = {}): Promise<Made> {
    const serial = this.made.length + 1;
    const made: Made = {
      side,
      name,
      vmid: vmid ?? firstVmid + serial,
      image: `${side.clusterId}-image-${serial}`,
      sitting: this.sitting,
      isRestored,
      hasCopyNotes: isRestored && from?.config['description'] !== undefined,
      state: 'present',
      ownsName: false,
      rivals: [],
    };
    const type = this.#type;
    const key = type === 'lxc' ? 'rootfs' : 'scsi0';
    const fresh = this.#configure(serial);
    const { [key]: _disk, name: _name, hostname: _hostname, ...inherited } = from?.config ?? fresh;
    const uuid = `uuid=00000000-0000-4000-8000-${String(serial).padStart(12, '0')}`;
    // A clone gets a new MAC address and UUID (`clone_vm` in qemu-server and pve-container).
    const identity = { net0: fresh.net0 ?? '', ...(type === 'qemu' && { smbios1: uuid }) };
    const config = { ...inherited, ...(!isRestored && identity) };
    const disks = [{ key, storage: this.lab.storage, size: '4M', data: '1M', image: made.image }];
    const guest = { vmid: made.vmid, node: side.node, type, name, template: true, config, disks };
    this.#log?.(`  add ${name} (${made.vmid} on ${side.node}, ${made.image})`);
    await this.#change(side.clusterId, { do: 'add-guest', guest, restored: isRestored });
    this.made.push(made);
    this.#recordName(made, { isNewImage: !isRestored });
    return made;
  }

  async rename(made: Made, name: string): Promise<void> {
    await this.renameGuest({ ...made, ...made.side }, name);
    made.name = name;
    this.#recordName(made, { isNewImage: false });
  }

  async renameGuest(guest: Pick<Guest, 'clusterId' | 'node' | 'vmid' | 'name'>, name: string): Promise<void> {
    this.#log?.(`  rename ${guest.name} (${guest.vmid} on ${guest.node}) to ${name}`);
    const config = { [this.#type === 'lxc' ? 'hostname' : 'name']: name };
    await this.#change(guest.clusterId, { do: 'set-guest', vmid: guest.vmid, config });
  }

  async delete(made: Made): Promise<void> {
    const guest = this.findGuest(made);
    if (guest) await this.deleteGuest(guest);
    // A template that never had its name is owed no replica, so people may have deleted the only copy themselves.
    const hasCopy = this.listTemplates(made.side).some(({ image }) => image === made.image);
    made.state = made.side === target && !made.ownsName && !hasCopy ? 'abandoned' : 'deleted';
  }

  /** Deletes all that a cluster has left of an image. */
  async purge(side: Side, made: Made): Promise<void> {
    for (const guest of this.listTemplates(side))
      if (guest.image === made.image) await this.deleteGuest(guest);
    if (side === made.side) made.state = 'abandoned';
  }

  async deleteGuest(guest: Guest): Promise<void> {
    this.#log?.(`  delete ${describeGuest(guest)}`);
    await this.#change(guest.clusterId, { do: 'remove-guest', vmid: guest.vmid, task: true });
  }

  /** Records what people in the target mean by giving a template a name. Only a new image must displace another. */
  #recordName(made: Made, { isNewImage }: { isNewImage: boolean }): void {
    if (made.side !== target) return;
    for (const deleted of this.listMade(target, 'deleted'))
      if (deleted.name === made.name) deleted.state = 'abandoned';
    made.rivals = this.listRivals(made);
    made.ownsName = isNewImage || made.rivals.length === 0;
  }

  /** Proxmox gives each new guest a MAC address of its own. */
  #configure(serial: number): Guest['config'] {
    const mac = `BC:24:11:00:00:${String(serial).padStart(2, '0')}`;
    if (this.#type === 'lxc')
      return {
        ostype: 'debian',
        memory: '512',
        unprivileged: '1',
        net0: `name=eth0,bridge=vmbr0,hwaddr=${mac},type=veth`,
      };
    return {
      memory: '1024',
      net0: `virtio=${mac},bridge=vmbr0`,
      meta: `creation-qemu=9.0.2,ctime=${Math.floor(this.lab.now() / 1000)}`,
    };
  }

  async #change(cluster: string, step: Parameters<SimulatedLab['simulator']['control']>[0]): Promise<void> {
    this.changes += 1;
    await this.lab.simulator.control(Object.assign({ cluster }, step));
    await this.lab.simulator.control({ do: 'broadcast', cluster });
  }
}

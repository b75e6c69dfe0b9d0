import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { Clock } from '../../../../src/lib/clock.ts';
import type { Simulator, SimulatorRequest } from '../../../../src/simulator/simulator.ts';
import type { GuestState } from '../../../../src/simulator/state.ts';

export interface Disruption {
  /** `lose` powers the source's node off. `replace` puts another image under the source's VMID and notes. */
  readonly change: 'lose' | 'edit' | 'delete' | 'replace';
  /** Whether the change happens just before or just after Proxmox receives the clone request. */
  readonly when: 'before' | 'after';
}

export const disruptions = (['before', 'after'] as const).flatMap((when) =>
  (['lose', 'edit', 'delete', 'replace'] as const).map((change): Disruption => ({ change, when })),
);

/** The cloud-init user of an edited source, and the disk content of a replaced source. */
export const tampered = 'tampered';
export const outageMs = 10 * 60_000;

interface DisruptorOptions extends Disruption {
  readonly simulator: Simulator;
  readonly clock: Clock;
  readonly cluster: string;
  readonly isIntermediate: (guest: GuestState) => boolean;
  /** Called with the guest that is at the source's VMID after the change, or with the deleted source. */
  readonly onChange?: (guest: GuestState) => void;
}

/** Changes the first intermediate source of a full clone, after Template Hub has validated that source. */
export class SourceDisruptor {
  /** The source before the change. Undefined until an intermediate source is cloned. */
  source: GuestState | undefined;
  readonly #options: DisruptorOptions;

  constructor(options: DisruptorOptions) {
    this.#options = options;
  }

  /** Forwards a request with `send`, and applies the change if it is due. */
  async intercept<Response>(
    { path, body }: Pick<SimulatorRequest, 'path' | 'body'>,
    send: () => Promise<Response>,
  ): Promise<Response> {
    const { isIntermediate, when } = this.#options;
    const [, node, vmid] = /\/nodes\/([^/]+)\/qemu\/(\d+)\/clone$/.exec(path) ?? [];
    if (this.source || node === undefined || !isCopy(new URLSearchParams(body))) return send();
    const source = this.#find(Number(vmid));
    if (source?.node !== node || !isIntermediate(source)) return send();
    this.source = source;
    if (when === 'before') await this.#apply(source);
    try {
      return await send();
    } finally {
      if (when === 'after') await this.#apply(source);
    }
  }

  #find(vmid: number): GuestState | undefined {
    const { simulator, cluster } = this.#options;
    return simulator
      .state()
      .clusters.find(({ id }) => id === cluster)
      ?.guests.find((guest) => guest.vmid === vmid);
  }

  async #apply(source: GuestState): Promise<void> {
    const {
      simulator: { control },
      clock,
      cluster,
      change,
      onChange,
    } = this.#options;
    const { vmid, node, name } = source;
    if (change === 'lose') {
      await control({ do: 'fault-on', cluster, fault: { kind: 'node-off', node } });
      void clock.sleep(outageMs).then(() => control({ do: 'fault-off', cluster, kind: 'node-off' }));
    } else if (change === 'edit')
      await control({ do: 'set-guest', cluster, vmid, config: { ciuser: tampered } });
    else await control({ do: 'remove-guest', cluster, vmid, task: true });
    if (change === 'replace') {
      const drive = source.config['scsi0'] ?? '';
      const disk = {
        key: 'scsi0',
        storage: drive.replace(/:.*/, ''),
        size: /size=(\w+)/.exec(drive)?.[1] ?? '4M',
        image: tampered,
      };
      const config = {
        ...source.config,
        smbios1: `uuid=ffffffff-0000-4000-8000-${String(Math.floor(clock.now())).slice(-12)}`,
      };
      await control({
        do: 'add-guest',
        cluster,
        guest: { vmid, node, name, template: true, config, disks: [disk] },
      });
    }
    onChange?.(this.#find(vmid) ?? source);
  }
}

/** Checks whether a clone request creates an independent copy. On LVM-thin, a linked clone does. */
function isCopy(form: URLSearchParams): boolean {
  const kind = parseMarker(form.get('description') ?? undefined, Number(form.get('newid')))?.kind;
  return form.get('full') === '1' || kind === 'replica' || kind === 'class-base';
}

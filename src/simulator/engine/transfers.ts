/** A disk or network link whose bandwidth is shared equally by concurrent transfers. */
export interface Channel {
  readonly name: string;
  /** The channel's total bandwidth in bytes per second. */
  readonly bandwidth: number;
}

/** The bytes that a node has read, written and sent for completed clones and migrations within its cluster. */
export type BytesMoved = Readonly<Record<'read' | 'written' | 'sent', number>>;

/** Divides the bandwidth of each disk or network link among its active transfers. */
export class Transfers {
  readonly #users = new Map<string, number>();
  /** The totals by node name. */
  readonly moved: Record<string, BytesMoved> = {};

  count(node: string, { read = 0, written = 0, sent = 0 }: Partial<BytesMoved>): void {
    const before = this.moved[node] ?? { read: 0, written: 0, sent: 0 };
    this.moved[node] = {
      read: before.read + read,
      written: before.written + written,
      sent: before.sent + sent,
    };
  }

  /** Registers a transfer and returns a function that unregisters it. */
  begin(channels: readonly Channel[]): () => void {
    this.#add(channels, 1);
    return () => this.#add(channels, -1);
  }

  /** Returns the current rate of one transfer over these channels, in bytes per second. */
  rate(channels: readonly Channel[]): number {
    return Math.min(
      ...channels.map(({ name, bandwidth }) => bandwidth / Math.max(1, this.#users.get(name) ?? 1)),
    );
  }

  #add(channels: readonly Channel[], change: number): void {
    for (const { name } of channels) {
      const users = (this.#users.get(name) ?? 0) + change;
      if (users > 0) this.#users.set(name, users);
      else this.#users.delete(name);
    }
  }
}

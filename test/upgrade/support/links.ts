/** The templates of `record-links.ts`. A disk holds its template's `image`. */

export interface RecordedTemplate {
  readonly cluster: 'lab' | 'edge';
  readonly vmid: number;
  /** The name with which it was made. */
  readonly name: string;
  readonly image: string;
  readonly type?: 'lxc';
}

export const release = 'links-0.12.0';

/** The originals in the link's source. */
export const sources = {
  current: { cluster: 'lab', vmid: 300, name: 'debian', image: 'debian' },
  /** It was renamed to `ubuntu-old`. */
  retired: { cluster: 'lab', vmid: 301, name: 'ubuntu', image: 'ubuntu-1' },
  /** It was renamed to `ubuntu`. */
  promoted: { cluster: 'lab', vmid: 302, name: 'ubuntu-new', image: 'ubuntu-2' },
  /** It has swapped names with `testing`. */
  stable: { cluster: 'lab', vmid: 303, name: 'stable', image: 'alpine-1', type: 'lxc' },
  testing: { cluster: 'lab', vmid: 304, name: 'testing', image: 'alpine-2', type: 'lxc' },
  /** It was rebuilt as `tools-2`, and never transferred. */
  tools: { cluster: 'lab', vmid: 305, name: 'tools', image: 'tools-1' },
  shop: { cluster: 'lab', vmid: 306, name: 'shop', image: 'shop' },
  /** It was rebuilt as `web-2`. */
  web: { cluster: 'lab', vmid: 307, name: 'web', image: 'web-1' },
  deleted: { cluster: 'lab', vmid: 308, name: 'legacy', image: 'legacy' },
  /** It was renamed to `db` just before the upgrade. */
  db: { cluster: 'lab', vmid: 309, name: 'postgres', image: 'postgres' },
  /** It was renamed to `cache` ten days before the upgrade. */
  cache: { cluster: 'lab', vmid: 310, name: 'redis', image: 'redis', type: 'lxc' },
  /** It is newer than the target's `mail`, and still has its first name. */
  mail: { cluster: 'lab', vmid: 311, name: 'postfix', image: 'postfix' },
} satisfies Record<string, RecordedTemplate>;

/** The originals that people in the target made before the link sent anything. */
export const earlyTargets = {
  /** A copy by hand. */
  tools: { cluster: 'edge', vmid: 800, name: 'tools', image: 'tools-1' },
  /** It was deleted, like `cache` and `mail`. Each has left one replica. */
  db: { cluster: 'edge', vmid: 801, name: 'db', image: 'own-db' },
  cache: { cluster: 'edge', vmid: 802, name: 'cache', image: 'own-cache', type: 'lxc' },
  mail: { cluster: 'edge', vmid: 803, name: 'mail', image: 'own-mail' },
} satisfies Record<string, RecordedTemplate>;

/** The originals that they made beside a link copy. */
export const lateTargets = {
  /** It has displaced the link copy. */
  shop: { cluster: 'edge', vmid: 804, name: 'shop', image: 'own-shop' },
  /** The rebuild in the source has displaced it. */
  web: { cluster: 'edge', vmid: 805, name: 'web', image: 'own-web' },
} satisfies Record<string, RecordedTemplate>;

/** Returns the control step that renames a template. */
export function rename({ cluster, vmid, type }: RecordedTemplate, name: string) {
  return {
    do: 'set-guest',
    cluster,
    vmid,
    config: { [type === 'lxc' ? 'hostname' : 'name']: name },
  } as const;
}

import { SetupError, type Layer, type Setup } from './setup.ts';

/** The setups of a run. A setup inherits missing layers and addresses from the others. */
export class SetupCatalog {
  readonly #setups: readonly Setup[];

  /** Earlier setups take precedence. */
  constructor(setups: readonly Setup[]) {
    this.#setups = setups;
  }

  get all(): readonly Setup[] {
    return this.#setups;
  }

  listFor(pve: string): Setup[] {
    return this.#setups.filter((setup) => setup.pve === pve);
  }

  /** Resolves layer names relative to a setup, in the given order. */
  pickLayers(setup: Setup, names: readonly string[]): Layer[] {
    return names.map((name) => {
      const layer = setup.layers[name] ?? this.#findElsewhere(setup, name);
      if (layer !== undefined) return layer;
      throw new SetupError(
        'SETUP_LAYER',
        `There is no layer '${name}'. Define it under layers, or use one of: ${this.#listNames(setup)}`,
      );
    });
  }

  /** Returns the map from recorded addresses to node names. */
  findAddresses(setup: Setup): Setup['addresses'] {
    const existing = [setup, ...this.listFor(setup.pve)].map((item) => item.addresses);
    return existing.find((addresses) => Object.keys(addresses).length > 0) ?? {};
  }

  #findElsewhere(setup: Setup, name: string): Layer | undefined {
    const [of, layer] = name.split('/', 2);
    // Prefer the same version, because setups for different versions can share a file name.
    const others = [...this.listFor(setup.pve), ...this.#setups];
    if (layer !== undefined)
      return others.find((item) => item.name === of && layer in item.layers)?.layers[layer];
    return this.listFor(setup.pve).find((item) => name in item.layers)?.layers[name];
  }

  #listNames(setup: Setup): string {
    const own = Object.keys(setup.layers);
    const others = this.listFor(setup.pve).filter((item) => item !== setup);
    return [
      ...own,
      ...others.flatMap((item) => Object.keys(item.layers).map((name) => `${item.name}/${name}`)),
    ].join(', ');
  }
}

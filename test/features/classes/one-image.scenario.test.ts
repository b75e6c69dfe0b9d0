/**
 * Runs random terms, and reads on the simulator's disks what the students got. No student may get another image than
 * the rest, unless the request named it, or it is a publication or a newer base of the same name.
 */
import assert from 'node:assert/strict';
import { expect, onTestFinished, test } from 'vitest';
import { ClassError, type ClassResult } from '../../../src/features/classes/index.ts';
import { listDisks, listGuests } from '../../campaigns/fault/sweep/world.ts';
import { createRandom } from '../replication/support/random.ts';
import { openClassEnvironment, type ClassEnvironment } from './support/class-environment.ts';
import { clusterId, createGuestInput, original } from './support/class-world.ts';

type Storage = 'thin' | 'nas';

interface Choice {
  baseVmid?: number;
  refreshBase?: boolean;
}

const actionsPerTerm = 14;
const bytes = 1024 ** 2;

/** What people do during a term. Each template that they build has an image of its own on its disk. */
class Term {
  readonly log: string[] = [];
  /** The images of all bases that were ever registered, oldest first. */
  readonly #registered: { image: string; name: string }[] = [];
  readonly #lab: ClassEnvironment;
  readonly #storage: Storage;
  readonly #random: () => number;
  readonly #request = { classId: 1, trigger: 'COMMAND' } as const;
  #published: string | undefined;
  #builds = 0;

  constructor(lab: ClassEnvironment, storage: Storage, seed: number) {
    this.#lab = lab;
    this.#storage = storage;
    this.#random = createRandom(seed);
  }

  async begin(): Promise<void> {
    await this.#rebuildOriginal();
    const input = { name: 'Net', clusterId, sourceVmid: original, students: 2 };
    await this.#lab.drive(this.#lab.classes.createClass(input));
  }

  async act(): Promise<void> {
    const actions: (readonly [weight: number, action: () => Promise<unknown>])[] = [
      [2, () => this.#deploy()],
      [5, () => this.#add()],
      [5, () => this.#reset()],
      [4, () => this.#register()],
      [3, () => this.#deleteBase()],
      [2, () => this.#rebuildOriginal()],
      [1, () => this.#publish()],
    ];
    await this.#pick(actions.flatMap(([weight, action]) => Array.from({ length: weight }, () => action)))?.();
  }

  /** Whatever has happened, the teacher can give everyone one image again. */
  async end(): Promise<void> {
    const choice = this.#published ? {} : { baseVmid: original };
    const { classes } = this.#lab;
    const input = { ...this.#request, ...choice };
    expect(await this.#check('deploy', choice, () => classes.deployClass(input))).toBeUndefined();
    const reset = () => classes.resetStudents({ ...input, all: true, confirm: 'Net' });
    expect(await this.#check('reset all', choice, reset)).toBeUndefined();
    expect(new Set(this.#listStudents().map(({ image }) => image)).size).toBe(1);
  }

  #deploy(): Promise<void> {
    return this.#ask('deploy', (choice) => this.#lab.classes.deployClass({ ...this.#request, ...choice }));
  }

  #add(): Promise<void> {
    const input = { ...this.#request, count: this.#pick([1, 2]) };
    return this.#ask('add', (choice) => this.#lab.classes.addStudents({ ...input, ...choice }));
  }

  async #reset(): Promise<void> {
    const number = this.#pick(this.#listStudents())?.number;
    if (number === undefined) return;
    const selection = this.#random() < 0.3 ? { all: true } : { numbers: [number] };
    const input = { ...this.#request, ...selection, confirm: 'Net' };
    const send = (choice: Choice) => this.#lab.classes.resetStudents({ ...input, ...choice });
    const title = `reset ${JSON.stringify(selection)}`;
    if (this.#random() < 0.15)
      await this.#check(title, { refreshBase: true }, () => send({ refreshBase: true }));
    else await this.#ask(title, send);
  }

  async #publish(): Promise<void> {
    const teacher = this.#listGuests().find(({ name }) => name === 'Net-teacher');
    if (!teacher) return;
    this.#published = `publication-${(this.#builds += 1)}`;
    await this.#lab.simulator.control({ do: 'write-data', vmid: teacher.vmid, image: this.#published });
    const send = () => this.#lab.classes.publishClass({ ...this.#request, confirm: 'Net' });
    expect(await this.#check('publish', {}, send)).toBeUndefined();
  }

  /** Registers a new base, or a rebuild under the VMID of an earlier one. */
  async #register(): Promise<void> {
    const { classes, jobs, drive } = this.#lab;
    const vmid = this.#pick([410, 411, 412]) ?? 0;
    const name = this.#pick(['week', 'week', 'exam']) ?? '';
    const replicate = this.#random() < 0.75;
    if (!(await this.#delete(vmid))) return;
    const image = await this.#build(vmid, name);
    this.#registered.push({ image, name });
    this.log.push(`register ${image} in ${vmid} (replicate: ${replicate})`);
    const input = { ...this.#request, vmid, sourceVmid: original, replicate };
    const { run } = await drive(classes.registerClassTemplate(input));
    if (run) await drive(jobs.finished(run.id));
  }

  /** Deletes a registered base, or a base that a deployment made from the original. */
  async #deleteBase(): Promise<void> {
    const bases = this.#listGuests().filter(
      ({ name, image }) => /^(week|exam|Net-base-.*)$/.test(name) && image !== this.#published,
    );
    const base = this.#pick(bases);
    if (base && (await this.#delete(base.vmid))) this.log.push(`delete ${base.image} in ${base.vmid}`);
  }

  async #rebuildOriginal(): Promise<void> {
    await this.#delete(original);
    this.log.push(`rebuild the original as ${await this.#build(original, 'debian-12')}`);
  }

  /** Sends a request. If it asks for a choice, repeats it with one of those that it offers. */
  async #ask(title: string, send: (choice: Choice) => Promise<ClassResult>): Promise<void> {
    const refusal = await this.#check(title, {}, () => send({}));
    if (refusal?.code !== 'INVALID_INPUT') return;
    const offers = refusal.message.split('Choose')[1]?.matchAll(/\((\d+)\)/g) ?? [];
    const baseVmid = this.#pick([...offers].map(([, vmid]) => Number(vmid)));
    if (baseVmid === undefined) return;
    const second = await this.#check(title, { baseVmid }, () => send({ baseVmid }));
    expect(second?.code).not.toBe('INVALID_INPUT');
  }

  /** Checks what a request gives the students. Returns its refusal, if any. */
  async #check(title: string, choice: Choice, send: () => Promise<ClassResult>) {
    const { drive, jobs } = this.#lab;
    const before = this.#listStudents();
    const isAllowed = this.#listAllowed(choice);
    const result = await drive(
      send().catch((error: unknown) => {
        if (error instanceof ClassError) return error;
        throw error;
      }),
    );
    if (result instanceof ClassError) {
      this.log.push(`${title} ${JSON.stringify(choice)}: ${result.message}`);
      expect(['INVALID_INPUT', 'COPY_NOT_POSSIBLE']).toContain(result.code);
      expect(this.#listStudents()).toEqual(before);
      return result;
    }
    const run = result.run && (await drive(jobs.finished(result.run.id)));
    const made = this.#listStudents().filter(({ uuid }) => !before.some((old) => old.uuid === uuid));
    const images = [...new Set(made.map(({ image }) => image))];
    this.log.push(`${title} ${JSON.stringify(choice)}: ${images.join(', ')} ${run?.errorMessage ?? ''}`);
    expect(run?.outcome ?? 'SUCCEEDED').toBe('SUCCEEDED');
    expect(made).toHaveLength(result.plan.create.filter(({ role }) => role === 'STUDENT').length);
    expect(images.length).toBeLessThanOrEqual(1);
    for (const image of images) expect(isAllowed).toContain(image);
    return undefined;
  }

  /** Lists the images that a request may give. */
  #listAllowed({ baseVmid, refreshBase }: Choice): (string | undefined)[] {
    const guests = this.#listGuests();
    const readImage = (vmid: number) => guests.find((guest) => guest.vmid === vmid)?.image;
    if (this.#published) return [this.#published];
    if (refreshBase || baseVmid) return [readImage(baseVmid ?? original)];
    const [first, ...others] = this.#listStudents().map(({ image }) => [image, ...this.#listNewer(image)]);
    if (first) return first.filter((image) => others.every((allowed) => allowed.includes(image)));
    if (this.#registered.length === 0) return [readImage(original)];
    const left = this.#registered.filter(({ image }) =>
      guests.some((guest) => guest.image === image && guest.vmid < original),
    );
    return new Set(left.map(({ name }) => name)).size === 1 ? left.slice(-1).map(({ image }) => image) : [];
  }

  /** Lists the images of the later bases that have the name of this image's base. */
  #listNewer(image: string): string[] {
    const index = this.#registered.findIndex((base) => base.image === image);
    const name = this.#registered[index]?.name;
    return this.#registered.slice(index + 1).flatMap((base) => (base.name === name ? base.image : []));
  }

  async #build(vmid: number, name: string): Promise<string> {
    const image = `${name}-${(this.#builds += 1)}`;
    const { config, disks = [], ...guest } = createGuestInput(vmid, { storage: this.#storage, bytes });
    const smbios1 = `uuid=00000000-0000-4000-9000-${String(this.#builds).padStart(12, '0')}`;
    const meta = `ctime=${Math.floor(this.#lab.clock.now() / 1000)}`;
    await this.#lab.simulator.control({
      do: 'add-guest',
      guest: {
        ...guest,
        name,
        template: true,
        config: { ...config, smbios1, meta },
        disks: disks.map((disk) => ({ ...disk, image })),
      },
    });
    await this.#letScanNotice();
    return image;
  }

  /** Returns false if linked clones prevent the deletion. */
  async #delete(vmid: number): Promise<boolean> {
    const guests = this.#listGuests();
    if (guests.some(({ config }) => config['scsi0']?.includes(`/base-${vmid}-disk-0.qcow2/`))) return false;
    if (!guests.some((guest) => guest.vmid === vmid)) return true;
    await this.#lab.simulator.control({ do: 'remove-guest', vmid, task: true });
    if (vmid !== original) await this.#letScanNotice();
    return true;
  }

  async #letScanNotice(): Promise<void> {
    const { clock, simulator, replicator, drive } = this.#lab;
    clock.skip(11 * 60_000);
    await simulator.control({ do: 'broadcast' });
    await drive(replicator.scan(clusterId));
  }

  #listGuests() {
    const state = this.#lab.simulator.state();
    return listGuests(state).map((guest) => {
      const image = listDisks(state, guest)[0]?.volume?.image ?? '';
      return { vmid: guest.vmid, name: guest.name ?? '', config: guest.config, image };
    });
  }

  #listStudents() {
    return this.#listGuests().flatMap(({ name, config, image }) => {
      const number = /^Net-(\d+)$/.exec(name)?.[1];
      if (number === undefined) return [];
      assert(image && config['smbios1']);
      return { number: Number(number), uuid: config['smbios1'], image };
    });
  }

  #pick<Item>(items: readonly Item[]): Item | undefined {
    return items[Math.floor(this.#random() * items.length)];
  }
}

const terms = Array.from({ length: 8 }, (_, index) => ({
  seed: index + 1,
  storage: index % 4 === 3 ? ('nas' as const) : ('thin' as const),
}));

test.each(terms)('the students get one image in term $seed on $storage', async ({ seed, storage }) => {
  const lab = await openClassEnvironment({ storage, bytes });
  onTestFinished(() => lab.close());
  const term = new Term(lab, storage, seed);
  try {
    await term.begin();
    for (let count = 0; count < actionsPerTerm; count += 1) await term.act();
    await term.end();
  } catch (cause) {
    throw new Error(`The term failed after:\n${term.log.join('\n')}`, { cause });
  }
});

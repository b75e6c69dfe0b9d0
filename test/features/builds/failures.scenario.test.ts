import { describe, expect, test } from 'vitest';
import { listBuilds } from '../../../src/features/builds/source-status.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { createSimulatedImage } from '../../../src/simulator/images.ts';
import { machine } from '../replication/support/small-world.ts';
import { buildCluster, openBuildLab } from './support/build-lab.ts';
import { type Layout } from './support/mirror.ts';

type Lab = Awaited<ReturnType<typeof openBuildLab>>;

const evil = createSimulatedImage({ name: 'evil' });

/** Each case publishes a bad successor of image `first`. */
const cases: { name: string; code: string; layout?: Layout; arrange(lab: Lab): Promise<unknown> }[] = [
  {
    name: 'a tampered image',
    code: 'DIGEST_MISMATCH',
    arrange: async ({ publish, mirror }) => mirror.files.set((await publish('second')).paths.image, evil),
  },
  {
    name: 'a tampered checksum file',
    code: 'SIGNATURE_INVALID',
    layout: 'almalinux-9',
    arrange: async ({ publish, mirror, first }) => {
      const { paths, digest } = await publish('second');
      const text = String(mirror.files.get(paths.checksums));
      mirror.files.set(paths.checksums, text.replaceAll(digest.slice(7), first.digest.slice(7)));
    },
  },
  {
    name: 'an older build offered as new',
    code: 'IMAGE_OLDER',
    layout: 'ubuntu-24.04',
    arrange: ({ publish }) => publish('older', { daysAgo: 30 }),
  },
  {
    name: 'a missing image',
    code: 'IMAGE_NOT_FOUND',
    arrange: async ({ publish, mirror }) => mirror.files.delete((await publish('second')).paths.image),
  },
  {
    name: 'a full storage',
    code: 'NO_SPACE',
    arrange: async ({ publish, environment }) => {
      await publish('second');
      await environment.simulator.control({
        do: 'fault-on',
        fault: { kind: 'storage-full', storage: 'staging' },
      });
    },
  },
  {
    name: 'a guest that never boots',
    code: 'BOOT_TEST_FAILED',
    arrange: ({ publish }) => publish('second', { behavior: 'hangs' }),
  },
  {
    name: 'a package that does not exist',
    code: 'CUSTOMIZATION_FAILED',
    arrange: ({ save }) => save({ packages: ['no-such-package'] }),
  },
];

test.each(cases)(
  '$name fails the run with $code and leaves the channels unchanged',
  async ({ code, layout, arrange }) => {
    const lab = await openBuildLab({ layout, source: { bootTest: code === 'BOOT_TEST_FAILED' } });
    await lab.settle();
    const { prisma } = lab.environment.store;
    const channels = await prisma.familyChannel.findMany();

    await arrange(lab);
    const { id: runId, ...run } = await lab.build();

    expect(run).toMatchObject({ outcome: 'FAILED', errorCode: code });
    expect(await prisma.familyChannel.findMany()).toEqual(channels);
    expect(await lab.served()).toEqual(['first', 'first']);
    expect(lab.state().guests).toHaveLength(2);
    expect(lab.leftovers()).toEqual([]);
    expect(await prisma.hubEvent.findMany({ where: { runId } })).toMatchObject([
      { kind: 'RUN_FAILED', code },
    ]);
  },
);

test('a build without KVM names the option with which it succeeds, even on a CPU that lacks flags', async () => {
  const nodes = [
    { name: 'pve1', kvm: false },
    { name: 'pve2', kvm: false, missingCpuFlags: ['aes'] },
  ];
  const lab = await openBuildLab({
    clusters: [buildCluster({ nodes })],
    // With this CPU type, only the start of the VM reveals the lack.
    source: { packages: ['curl'], options: { cpu: 'host' } },
  });
  expect(await lab.build()).toMatchObject({
    outcome: 'FAILED',
    errorCode: 'KVM_UNAVAILABLE',
    errorMessage: expect.stringContaining('source.options.kvm: false'),
  });
  expect(lab.leftovers()).toEqual([]);

  await lab.save({ node: 'pve2', options: { kvm: false } });
  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED' });
  expect(await lab.served()).toEqual(['first', 'first']);
});

test.each(['staging', 'local-lvm'])(
  'a build fails cleanly if storage %s fills up after planning',
  async (storage) => {
    const lab = await openBuildLab({
      injectFaults: (transport) => async (request) => {
        if (request.path.endsWith('/download-url'))
          await lab.environment.simulator.control({
            do: 'fault-on',
            fault: { kind: 'storage-full', storage },
          });
        return transport(request);
      },
    });

    expect(await lab.build()).toMatchObject({ outcome: 'FAILED', errorCode: 'STORAGE_FULL' });
    expect([...lab.state().guests, ...lab.state().volumes]).toEqual([]);
  },
);

test.each(['/config', '/status/start'])(
  'a build fails cleanly if its thin pool runs full after POST %s',
  async (path) => {
    const lab = await openBuildLab({
      source: { packages: ['curl'] },
      injectFaults: (transport) => async (request) => {
        const response = await transport(request);
        const fault = { kind: 'storage-full', storage: 'local-lvm' } as const;
        if (request.method === 'POST' && request.path.endsWith(path))
          await lab.environment.simulator.control({ do: 'fault-on', fault });
        return response;
      },
    });

    expect(await lab.build()).toMatchObject({ outcome: 'FAILED', errorCode: 'STORAGE_FULL' });
    expect([...lab.state().guests, ...lab.state().volumes]).toEqual([]);
  },
);

test('a download that takes more than four hours is stopped', async () => {
  const cluster = buildCluster({
    storages: [
      { id: 'staging', type: 'dir', content: ['import', 'iso'], bandwidth: 1 },
      { id: 'local-lvm', type: 'lvmthin' },
    ],
  });
  const lab = await openBuildLab({ clusters: [cluster] });
  const fiveHoursOfBytes = Buffer.alloc(5 * 3600);
  const image = Buffer.concat([createSimulatedImage({ name: 'large' }), fiveHoursOfBytes]);
  await lab.mirror.publish('debian-13', { image, date: new Date(lab.environment.clock.now()) });

  expect(await lab.build()).toMatchObject({ outcome: 'FAILED', errorCode: 'DOWNLOAD_TIMEOUT' });
  expect(lab.state().tasks.filter(({ status }) => status === 'running')).toEqual([]);
  expect([...lab.state().guests, ...lab.state().volumes]).toEqual([]);
});

test('the boot test requires the completion marker that the customization writes', async () => {
  const seeds: string[] = [];
  const lab = await openBuildLab({
    source: { packages: ['curl'] },
    injectFaults: (transport) => (request) => {
      if (request.upload) seeds.push(Buffer.from(request.upload).toString());
      return transport(request);
    },
  });

  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED' });
  const [customization = '', bootTest] = seeds;
  const [, id, marker] = /echo (\S+) >(\S+-customized)/.exec(customization) ?? [];
  expect(bootTest).toMatch(new RegExp(`cat ${marker} .* != ${id} `));
});

test('a cloud-config that starts the guest agent builds with its own address, which the template does not keep', async () => {
  const seeds: string[] = [];
  const ipconfig0 = 'ip=127.0.5.10/24';
  const lab = await openBuildLab({
    source: {
      cloudConfig: { packages: ['qemu-guest-agent'], runcmd: ['systemctl enable --now qemu-guest-agent'] },
      buildAddress: 'ip=127.0.5.99/24',
      options: { ipconfig0, nameserver: '127.0.5.1' },
    },
    injectFaults: (transport) => (request) => {
      if (request.upload) seeds.push(Buffer.from(request.upload).toString());
      return transport(request);
    },
  });

  expect((await lab.check()).checks).toMatchObject([{ code: 'SETTING_INEFFECTIVE', severity: 'WARNING' }]);
  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED' });
  const devices = seeds.map((seed) => /mac_address: "(.+)"[^]*127\.0\.5\.99/.exec(seed)?.[1]);
  expect(devices).toEqual([expect.any(String), expect.any(String)]);
  expect(devices[0]).not.toBe(devices[1]);
  expect(lab.state().guests[0]?.config).toMatchObject({ agent: '1', ipconfig0 });
});

describe('if the publisher releases another image during a build', () => {
  const isPlanned = (lab: Lab) => () => lab.mirror.requests.some((url) => url.endsWith('.qcow2'));

  test('a dated URL still gives the image that was verified', async () => {
    const lab = await openBuildLab();
    await lab.buildUntil(isPlanned(lab));
    await lab.publish('second');
    await lab.settle();
    expect(await lab.served()).toEqual(['first', 'first']);
  });

  test('a URL named "latest" fails the build, and the next build uses the new checksum', async () => {
    const duringDownload: (() => void)[] = [];
    const lab = await openBuildLab({
      layout: 'custom',
      injectFaults: (transport) => (request) => {
        if (request.path.endsWith('/download-url')) duringDownload.pop()?.();
        return transport(request);
      },
    });
    const publishLatest = async (name: string) => {
      const { digest } = await lab.publish(name);
      return () => {
        lab.mirror.files.set('latest/SUMS', `${digest.split(':')[1]}  linux-latest.qcow2\n`);
        lab.mirror.files.set('latest/linux-latest.qcow2', createSimulatedImage({ name }));
      };
    };
    await lab.save({ checksums: `${lab.mirror.url}/latest/SUMS`, pattern: 'linux-latest.qcow2' });
    (await publishLatest('first'))();
    await lab.settle();

    (await publishLatest('second'))();
    duringDownload.push(await publishLatest('third'));
    expect(await lab.build()).toMatchObject({ outcome: 'FAILED', errorCode: 'DIGEST_MISMATCH' });
    expect(await lab.served()).toEqual(['first', 'first']);

    await lab.build();
    expect(await lab.served()).toEqual(['third', 'third']);
  });
});

test('an input that failed its boot test is built again on the same day only on request', async () => {
  const lab = await openBuildLab();
  await lab.publish('broken', { behavior: 'cloud-init-error' });
  await lab.settle();
  expect(await listBuilds(lab.environment.store, 'linux')).toMatchObject([
    { state: 'FAILED', bootTest: 'FAILED' },
  ]);

  const blocked = await lab.build();
  expect(blocked).toMatchObject({ outcome: 'FAILED', errorCode: 'PREVIOUSLY_FAILED' });
  expect(lab.countTasks('qmcreate')).toBe(1);

  await lab.server().jobs.retry(blocked.id, 'COMMAND');
  await lab.settle();
  expect(await lab.build({ force: true })).toMatchObject({ errorCode: 'BOOT_TEST_FAILED' });
  expect(lab.countTasks('qmcreate')).toBe(3);
});

describe('a guest that never boots does not pass its test', () => {
  test.each([
    [
      'when a user stops it',
      async (lab: Lab, vmid: number) => {
        const now = Math.floor(lab.environment.clock.now() / 1000);
        await lab.environment.simulator.control({ do: 'set-guest', vmid, running: false });
        await lab.environment.simulator.control({
          do: 'add-task',
          task: {
            node: 'pve1',
            type: 'qmstop',
            id: String(vmid),
            startTime: now,
            endTime: now,
            exitStatus: 'OK',
          },
        });
      },
    ],
    [
      'when its node restarts',
      async ({ environment: { simulator } }: Lab) => {
        await simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve1' } });
        await simulator.control({ do: 'fault-off' });
      },
    ],
  ])('%s', async (_name, interrupt) => {
    const lab = await openBuildLab();
    const { clock } = lab.environment;
    await lab.publish('broken', { behavior: 'hangs' });
    let since = Infinity;
    await lab.buildUntil(() => {
      if (lab.running()) since = Math.min(since, clock.now());
      return clock.now() > since + 20_000;
    });

    await interrupt(lab, lab.running()?.vmid ?? 0);
    await lab.settle();

    expect(await lab.lastRun()).toMatchObject({ outcome: 'FAILED', errorCode: 'BOOT_TEST_FAILED' });
    expect(lab.countTasks('qmstart')).toBe(2);
    expect(lab.state().guests).toEqual([]);
  });
});

test('cancelling a build removes its guests and staging files', async () => {
  const lab = await openBuildLab();
  const run = await lab.buildUntil(() => lab.running() !== undefined);

  await lab.server().jobs.cancel(run.id);
  await lab.settle();

  expect(await listBuilds(lab.environment.store, 'linux')).toMatchObject([{ state: 'CANCELLED' }]);
  expect([...lab.state().guests, ...lab.state().volumes]).toEqual([]);
});

test('a build that is cancelled during a hung task reports its guest and its staging files', async () => {
  const lab = await openBuildLab();
  const { simulator, store, clock } = lab.environment;
  await simulator.control({ do: 'fault-on', fault: { kind: 'task-hangs', type: 'qmdestroy' } });
  const run = await lab.buildUntil(() => lab.state().tasks.some(({ type }) => type === 'qmdestroy'));
  await lab.environment.drive(clock.sleep(5000));

  await lab.server().jobs.cancel(run.id);
  await lab.settle();

  const { guests, volumes } = lab.state();
  const files = volumes.filter(({ content }) => content !== 'images').map(({ volid }) => volid);
  const remains = [...guests.map(({ vmid }) => String(vmid)), ...files];
  expect(files).toHaveLength(2);
  const problem = (await listProblems(store, clock)).find(({ code }) => code === 'LEFTOVER_GUEST');
  for (const name of remains) expect(problem?.message).toContain(name);
});

test('a build leaves a guest alone that took its VMID during the download', async () => {
  const lab = await openBuildLab();
  await lab.buildUntil(() => lab.countTasks('download') > 0);
  const { vmid } = await lab.environment.store.prisma.replicationStep.findFirstOrThrow({
    where: { kind: 'BUILD' },
  });

  await lab.environment.simulator.control({
    do: 'add-guest',
    guest: { ...machine(vmid ?? 0, 'pve1', 'foreign'), disks: [] },
  });
  await lab.settle();

  expect(await lab.served()).toEqual(['first', 'first']);
  expect(lab.leftovers()).toEqual(['foreign']);
});

test('a protected test clone is kept, and the next check removes it once it is unprotected', async () => {
  const lab = await openBuildLab();
  await lab.buildUntil(() => lab.running() !== undefined);
  const { vmid = 0, name } = lab.running() ?? {};
  const { simulator } = lab.environment;

  await simulator.control({ do: 'set-guest', vmid, config: { protection: '1' } });
  await lab.settle();
  expect(await lab.lastRun()).toMatchObject({ outcome: 'FAILED', errorCode: 'PROTECTED' });
  expect(lab.leftovers()).toContain(name);

  await simulator.control({ do: 'set-guest', vmid, config: { protection: null } });
  await lab.build();
  expect(await lab.served()).toEqual(['first', 'first']);
  expect(lab.leftovers()).toEqual([]);
});

test('a forged record in the notes does not turn a failed build into a version', async () => {
  const lab = await openBuildLab();
  await lab.publish('broken', { behavior: 'hangs' });
  await lab.buildUntil(() => lab.running() !== undefined);
  const { vmid = 0 } = lab.state().guests.find(({ running }) => !running) ?? {};

  const config = { template: '1', description: 'template-hub-image: v1 e30' };
  await lab.environment.simulator.control({ do: 'set-guest', vmid, config });
  await lab.settle();

  expect(await listBuilds(lab.environment.store, 'linux')).toMatchObject([{ state: 'FAILED' }]);
  expect(await lab.served()).toEqual([undefined, undefined]);
});

import { X509Certificate } from 'node:crypto';
import { listCpuFlags } from '../guests/cpu.ts';
import type { ApiCall, Handlers } from './call.ts';

export const nodeHandlers: Handlers = {
  'GET /nodes/{node}/status': getStatus,
  'GET /nodes/{node}/certificates/info': listCertificates,
  'GET /nodes/{node}/capabilities/qemu/machines': listMachines,
  'GET /nodes/{node}/time': ({ cluster }) => {
    const time = cluster.nowSeconds();
    return { time, localtime: time, timezone: 'UTC' };
  },
};

/** Lists the newest machine types of the installed QEMU. A real node also lists the older types. */
function listMachines({ cluster, node }: ApiCall): object[] {
  const version = (cluster.world.qemu ?? cluster.behaviourOn(node).qemu).split('.', 2).join('.');
  return ['i440fx', 'q35'].map((type) => ({ id: `pc-${type}-${version}`, type, version }));
}

/** Lists the cluster's CA certificate and the node's certificate, if they have been generated. */
function listCertificates({ cluster, node }: ApiCall): object[] {
  if (cluster.authority === undefined) return [];
  const { fingerprint256, subject, issuer, validFromDate, validToDate } = new X509Certificate(
    cluster.authority,
  );
  const authority = {
    filename: 'pve-root-ca.pem',
    fingerprint: fingerprint256,
    subject: toOneLine(subject),
    issuer: toOneLine(issuer),
    notbefore: validFromDate.getTime() / 1000,
    notafter: validToDate.getTime() / 1000,
    pem: cluster.authority,
  };
  return [authority, { filename: 'pve-ssl.pem', fingerprint: cluster.fingerprints.get(node) }];
}

/** Formats a distinguished name in the OpenSSL one-line form: `/CN=pve1/O=…`. */
function toOneLine(name: string): string {
  return `/${name.split('\n').join('/')}`;
}

function getStatus({ cluster, node: name }: ApiCall): object {
  const node = cluster.requireNode(name);
  const used = Math.floor(node.memory / 12);
  const free = node.memory - used;
  const { total, used: taken } = node.rootfs;
  const release = cluster.behaviourOn(node.name).major < 8 ? '5.15.158-2-pve' : '6.8.12-9-pve';
  const kernel = {
    sysname: 'Linux',
    release,
    version: `#1 SMP PREEMPT_DYNAMIC PMX ${release}`,
    machine: 'x86_64',
  };
  return {
    cpu: 0.0125,
    cpuinfo: {
      model: 'Simulated CPU',
      cores: node.cpus,
      cpus: node.cpus,
      sockets: 1,
      mhz: '2400.000',
      hvm: node.kvm ? '1' : '',
      user_hz: 100,
      flags: [...listCpuFlags(), ...(node.kvm ? ['vmx'] : [])]
        .filter((flag) => !node.missingCpuFlags.includes(flag))
        .join(' '),
    },
    idle: 0,
    wait: 0,
    uptime: Math.floor((cluster.clock.now() - node.bootedAt) / 1000),
    loadavg: ['0.05', '0.03', '0.00'],
    memory: {
      total: node.memory,
      used,
      free,
      ...(cluster.behaviourOn(node.name).major < 9 ? {} : { available: free }),
    },
    swap: { total: 0, used: 0, free: 0 },
    rootfs: { total, used: taken, free: total - taken, avail: total - taken },
    ksm: { shared: 0 },
    kversion: `Linux ${release} ${kernel.version}`,
    pveversion: `pve-manager/${cluster.behaviourOn(node.name).version}/${cluster.world.repoid ?? '14a22df35955d97d'}`,
    ...(cluster.behaviourOn(node.name).major < 8
      ? {}
      : { 'boot-info': { mode: 'efi', secureboot: 0 }, 'current-kernel': kernel }),
  };
}

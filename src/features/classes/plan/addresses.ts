const networkKey = /^(?:ipconfig|net)\d+$/;
const staticAddress = /(?<=^|,)ip(6?)=(?!(?:dhcp|auto|manual)(?:,|$))([^,]+)/g;

/** Lists the static IPv4 and IPv6 addresses in a VM's `ipconfigN` or a container's `netN` options. */
export function listStaticAddresses(options: Readonly<Record<string, string>>): string[] {
  return Object.keys(switchToDhcp(options))
    .sort()
    .flatMap((key) =>
      [...(options[key] ?? '').matchAll(staticAddress)].map((match) => `${match[2]} in ${key}`),
    );
}

/** Returns the options that have a static address, with DHCP in place of that address and its gateway. */
export function switchToDhcp(options: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(options).flatMap(([key, value]) => {
      const gateways = [...value.matchAll(staticAddress)].map((match) => `gw${match[1]}=`);
      if (!networkKey.test(key) || gateways.length === 0) return [];
      const kept = value.split(',').filter((part) => !gateways.some((name) => part.startsWith(name)));
      return [[key, kept.join(',').replace(staticAddress, 'ip$1=dhcp')] as const];
    }),
  );
}

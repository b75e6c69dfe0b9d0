/** Lets the demo's user convert a simulated VM to a template, through the simulator's Proxmox API. */
import { startSimulator, type StartedSimulator, type StartOptions } from '../../../simulator/simulator.ts';

/** The stopped VM that is left for the user to convert, from `simulator/worlds/demo.yaml`. */
const example = { clusterId: 'alpha', vmid: 130 };

/** The user's Proxmox API token, from the same file. */
export const userToken = 'root@pam!admin=demo';

/** The port in the documentation's commands, which is also the port of a real Proxmox API. */
export const documentedSimulatorPort = 8006;

/** Starts the simulator on `options.port`, or on any free ports if another process uses that one. */
export async function startSimulatorOnPreferredPort(options: StartOptions): Promise<StartedSimulator> {
  try {
    return await startSimulator(options);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EADDRINUSE')) throw error;
    return startSimulator({ ...options, port: 0 });
  }
}

/**
 * Suggests the command that converts the example VM, in lines of at most 80 columns. Returns no lines if the demo
 * has resumed from a state in which that VM is already a template or does not exist.
 */
export function describeConversion({ simulator, addresses }: StartedSimulator): string[] {
  const guests = simulator.state().clusters.find(({ id }) => id === example.clusterId)?.guests;
  const vm = guests?.find(({ vmid, template }) => vmid === example.vmid && !template);
  const address = addresses.find(({ cluster }) => cluster === example.clusterId);
  if (!vm || !address) return [];
  return [
    `  Convert the VM ${vm.name} to a template, as "qm template ${vm.vmid}" would.`,
    '  Its replicas appear by themselves within two minutes:',
    `    curl -k ${address.url}/api2/json/nodes/${vm.node}/qemu/${vm.vmid}/template \\`,
    `      -X POST -H 'Authorization: PVEAPIToken=${userToken}'`,
  ];
}

import type { GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { readRegularName } from '../assigned-name.ts';
import { fingerprintGeneration, fingerprintIdentity, fingerprintMachine } from '../lineage/generation.ts';
import { findLegacyReplicas } from '../lineage/legacy.ts';
import { findMarkers, parseMarker, parseTransitMarker } from '../lineage/marker.ts';
import type { ClusterObservation } from '../observation.ts';
import type { LineageClaim } from './rules.ts';

/** Lists the unverified lineage claims of the templates whose configuration is known. */
export function listClaims({ templates, nodes }: ClusterObservation): LineageClaim[] {
  const legacy = findLegacyReplicas(
    templates,
    nodes.map(({ name }) => name),
  );
  return templates.flatMap(({ vmid, name, details }) => {
    if (details === undefined) return [];
    const { identity, machineId, generation, description } = details;
    const markers = findMarkers(description);
    return {
      vmid,
      name,
      template: true,
      identity,
      machineId,
      generation,
      marker: markers.findLast((marker) => marker.vmid === vmid),
      // A clone of an adopted original is treated like a clone of any other original.
      inherited: markers.findLast((marker) => marker.vmid !== vmid && marker.kind !== 'original'),
      legacySource: legacy.get(vmid),
    };
  });
}

/** Reads the lineage claim in the notes of a single guest, which need not be a template. */
export function readClaim(
  clusterId: string,
  { kind, vmid }: GuestAddress,
  config: GuestConfig,
): LineageClaim {
  const { description, template, options } = config;
  return {
    vmid,
    name: readRegularName(vmid, config) ?? '',
    template,
    identity: fingerprintIdentity(options),
    machineId: fingerprintMachine(options),
    generation: fingerprintGeneration(kind, config),
    marker: parseMarker(description, vmid) ?? parseTransitMarker(description, { vmid, clusterId }),
  };
}

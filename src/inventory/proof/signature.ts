import type { Signer, Vault } from '../../lib/vault.ts';
import { formatMarker, type Marker } from '../lineage/marker.ts';

export function createMarkerSigner(vault: Vault): Signer {
  return vault.createSigner('lineage markers');
}

/**
 * Signs every field of a marker, together with the cluster of the marked guest. A template's marker also needs
 * `guest` to be accepted. Without a secret key, the marker is returned unsigned.
 */
export function signMarker(vault: Vault, clusterId: string, marker: Marker): Marker {
  const text = formatSignedText(marker.transfer?.to ?? clusterId, marker);
  return { ...marker, signature: createMarkerSigner(vault).sign(text) };
}

/** Returns which key signed a marker that was found in the cluster, or undefined if no known key did. */
export function verifyMarker(
  signer: Signer,
  clusterId: string,
  marker: Marker,
): ReturnType<Signer['verify']> {
  const { kind, transfer, signature } = marker;
  if (signature === undefined) return undefined;
  // The temporary clone of a transfer carries the marker of the guest that it will become.
  const text =
    kind === 'transit' && transfer
      ? formatSignedText(transfer.to, { ...marker, kind: 'link-copy' })
      : formatSignedText(clusterId, marker);
  return signer.verify(text, signature);
}

function formatSignedText(clusterId: string, marker: Marker): string {
  return `${clusterId}\n${formatMarker({ ...marker, signature: undefined })}`;
}

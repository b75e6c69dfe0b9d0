/** The settings that determine the content of a built template, apart from the image. */
import { hash } from 'node:crypto';
import { z } from 'zod';
import { compareStrings } from '../../lib/compare.ts';
import { needsCustomization, usesGuestAgent, imagePresets, type ImageSource } from '../families/index.ts';
import { listCloneDefaults } from './first-boot.ts';

const optionValues = z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]));

export const recipeSchema = z.object({
  /** Proxmox VM options, encoded as the API expects them. */
  options: optionValues,
  diskGiB: z.int(),
  packages: z.array(z.string()),
  cloudConfig: z.record(z.string(), z.unknown()).optional(),
  bootTest: z.boolean(),
  buildAddress: z.string().optional(),
  /** Set only for settings whose result has changed, so that those are rebuilt and other recipes keep their hash. */
  revision: z.int().optional(),
});

export type Recipe = z.output<typeof recipeSchema>;

export const defaultCores = 2;

/** Applies the defaults that let a cloud image boot, and then the source's overrides. */
export function createRecipe(source: ImageSource): Recipe {
  const { image, diskGiB, packages, cloudConfig, bootTest, buildAddress } = source;
  const { sshkeys, ...overrides } = source.options;
  const preset = image && imagePresets[image];
  const options = {
    ostype: 'l26',
    // The API's default, kvm64, cannot boot the RHEL family.
    cpu: preset?.cpu ?? 'x86-64-v2-AES',
    cores: defaultCores,
    memory: 2048,
    // Debian can miss IDE drives, so the seed and the cloud-init drive use SCSI, too.
    scsihw: 'virtio-scsi-single',
    net0: 'virtio,bridge=vmbr0',
    // Without a serial port, Debian and Ubuntu panic on the first boot after a disk resize.
    serial0: 'socket',
    vga: 'serial0',
    // Clients wait for an agent that is enabled but not installed.
    agent: preset?.hasGuestAgent === true || usesGuestAgent(source),
    ipconfig0: 'ip=dhcp',
    // By default, every clone would upgrade its packages and so differ from the tested version.
    ciupgrade: false,
    ...overrides,
    ...(sshkeys && { sshkeys: encodeURIComponent([sshkeys].flat().join('\n')) }),
  };
  const { ciuser } = source.options;
  const isRevised = ciuser
    ? needsCustomization(source)
    : Object.keys(listCloneDefaults(cloudConfig ?? {}, ciuser)).length > 0;
  return {
    options,
    diskGiB,
    packages,
    cloudConfig,
    bootTest,
    buildAddress,
    ...(isRevised && { revision: 2 }),
  };
}

/** Hashes a recipe or a source to 16 hexadecimal digits. The order of object keys does not matter. */
export function hashSettings(settings: Recipe | ImageSource): string {
  const json = JSON.stringify(settings, (_key, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => compareStrings(a, b)))
      : value,
  );
  return hash('sha256', json).slice(0, 16);
}

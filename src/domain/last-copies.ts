/** The caution of every deletion after which an image has no intact copy. It has no final period. */
export const lastCopiesCaution =
  'This deletes the last copies of an image in this cluster, and cannot be undone';

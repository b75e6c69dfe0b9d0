/** Compares names as people expect: letter case comes last, and pve2 sorts before pve10. */
export const compareNames = new Intl.Collator('en', { numeric: true }).compare;

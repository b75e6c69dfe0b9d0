/** The classes and bases of `record-mid-term.ts`. */

/** `twoNodes` uses pve1 and pve2. */
export const classIds = { allNodes: 1, twoNodes: 2, deleted: 3 };

/** The VMIDs by name. Each base is on pve1, and its disk holds its name. */
export const bases = {
  /** It has `onboot` and `startup`, and is in the class `allNodes`. VM 501 is a linked clone of its copy on pve2. */
  autostart: 401,
  /** It has a local ISO image in a drive that its boot order omits. */
  iso: 402,
  /** It has a cloud-init password and a marker. */
  password: 403,
  container: 404,
  /** It was registered without `replicate`. */
  single: 405,
  /** Its class was deleted. VM 506 is a linked clone, which holds its copy on pve2. */
  ended: 406,
  /** It got more memory after it was copied. */
  corrected: 407,
  /** Its copy got more memory. */
  tampered: 408,
  /** It is in the class `allNodes`. The server was killed during its first copy. */
  unfinished: 409,
  /** Like `iso`, but its `bootdisk` option has kept the emptied drive in its copy's boot order. */
  bootdisk: 410,
};

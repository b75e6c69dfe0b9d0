/** Maps a storage or bridge name in a link's source cluster to its name in the target cluster. */
export function mapName(map: Readonly<Record<string, string>>, name: string): string {
  return map[name] ?? map['*'] ?? name;
}

/** Returns a Node option that makes `process.version` report the given version, such as `20.20.2`. */
export function fakeNodeVersion(version: string): string {
  return `--import=data:text/javascript,Object.defineProperty(process,'version',{value:'v${version}'})`;
}

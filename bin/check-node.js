// Importing this module throws NODE_UNSUPPORTED on a Node older than `engines` in package.json allows. Without this
// check, the SQLite driver can crash there without a message.
const [major] = process.version.slice(1).split('.').map(Number);

if (major < 26) {
  const message = `Template Hub requires Node.js 26 or newer, but this is ${process.version}. Install a newer version from https://nodejs.org.`;
  throw Object.assign(new Error(message), { code: 'NODE_UNSUPPORTED' });
}

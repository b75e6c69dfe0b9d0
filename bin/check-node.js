// Importing this module throws NODE_UNSUPPORTED on an old Node, where the SQLite driver would crash without a message.
// The files in this folder are JavaScript so that an old Node can load them.
const [major, minor] = process.version.slice(1).split('.').map(Number);

if (major < 22 || (major === 22 && minor < 18)) {
  const message = `Template Hub requires Node.js 22.18 or newer, but this is ${process.version}. Install a newer version from https://nodejs.org.`;
  throw Object.assign(new Error(message), { code: 'NODE_UNSUPPORTED' });
}

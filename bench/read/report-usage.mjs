/**
 * Sends the port to the parent process, then reports CPU time and memory on request.
 *
 * @param {{ port: number }} address
 */
export function announce({ port }) {
  process.on('message', () => {
    const { user, system } = process.cpuUsage();
    process.send?.({ cpuMicroseconds: user + system, rss: process.memoryUsage.rss() });
  });
  process.on('disconnect', () => process.exit(0));
  process.send?.({ port });
}

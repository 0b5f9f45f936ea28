// Waits until each server accepts connections: node wait-for.mjs HOST:PORT…
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';

for (const server of process.argv.slice(2)) {
  console.log(`waiting for ${server}`);
  while (!(await accepts(server))) await wait(1_000);
}

/** @param {string} server */
async function accepts(server) {
  const [host, port] = server.split(':');
  const socket = connect(Number(port), host);
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(2_000) });
    return true;
  } catch (error) {
    const { name, message, code } = /** @type {NodeJS.ErrnoException} */ (error);
    // A name with several addresses fails with a code, but no message.
    const reason = name === 'AbortError' ? 'no answer from DNS or the server' : message || code;
    console.error(`${server}: ${reason}`);
    return false;
  } finally {
    socket.destroy();
  }
}

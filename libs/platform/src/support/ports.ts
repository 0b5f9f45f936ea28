import { randomInt } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';

/** Below Linux's range for outgoing connections (32768 and up), because one of those could take the port before its server. */
export const randomPort = (): number => randomInt(20_000, 32_000);

/** A free TCP port of 127.0.0.1. It stays claimed until this process ends, so its server can start late, and can restart. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = randomPort();
    const claim = await claimPort(port);
    if (claim && (await isFree(port))) return port;
    claim?.close();
  }
}

/**
 * A server listens only seconds after its port was chosen, so another process would find that port free too. Each process
 * therefore holds the UDP port with the same number. Only one can, and the system frees it when the process dies.
 * @returns the socket to close when the port is no longer needed, or null if the port is claimed already
 */
export async function claimPort(port: number): Promise<Socket | null> {
  const socket = createSocket('udp4').unref();
  const listening = once(socket, 'listening');
  socket.bind(port, '127.0.0.1');
  try {
    await listening;
    return socket;
  } catch {
    socket.close();
    return null;
  }
}

/** Whether a server could listen on this port of 127.0.0.1 now. */
export function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(false));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)));
  });
}

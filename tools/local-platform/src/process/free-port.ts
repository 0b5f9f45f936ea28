import { createServer } from 'node:net';
import { randomInt } from 'node:crypto';

/**
 * Below Linux's ephemeral range (32768 and up). Inside it, a client that polls a closed port can connect to
 * itself, and then occupies that port.
 */
const lowestPort = 20_000;
/** Each process chooses from one of eight parts of the range, because two that search at the same time could find the same port. */
const portsOfPart = 1_500;
const firstPort = lowestPort + (process.pid % 8) * portsOfPart;
const handedOut = new Set<number>();

/** A free port of 127.0.0.1 that this process has not returned before. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = randomInt(firstPort, firstPort + portsOfPart);
    if (handedOut.has(port)) continue;
    if (!(await isFree(port))) continue;
    handedOut.add(port);
    return port;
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

/** Another program took a server's port between the choice of the port and the start of the server. */
export class PortTakenError extends Error {
  constructor(server: string, port: number) {
    super(`${server} cannot listen on port ${port}, which another program uses`);
  }
}

const portAttemptsMax = 5;

/** Repeats `start`, which chooses ports and starts servers, if a port was taken meanwhile. `undo` stops what the failed attempt started. */
export async function retryTakenPorts<T>(start: () => Promise<T>, undo?: () => Promise<void>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await start();
    } catch (error) {
      if (!(error instanceof PortTakenError) || attempt === portAttemptsMax) throw error;
      await undo?.();
    }
  }
}

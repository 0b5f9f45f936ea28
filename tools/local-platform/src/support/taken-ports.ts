import { once } from 'node:events';
import { createServer, type Server } from 'node:net';

import { KeptPorts } from '../process/kept-ports.js';

export interface TakenPorts {
  /** The ports that were taken so far, by server. */
  readonly ports: Readonly<Record<string, number>>;
  readonly release: () => void;
}

/**
 * Lets another program take the first port of each of these servers, right after it was chosen. The program sends
 * `response` to every caller.
 */
export function takeAfterChoice(servers: readonly string[], response = ''): TakenPorts {
  const ports: Record<string, number> = {};
  const others: Server[] = [];
  // oxlint-disable-next-line typescript/unbound-method
  const choose = KeptPorts.prototype.of;
  KeptPorts.prototype.of = async function (this: KeptPorts, name, preferred) {
    const port = await choose.call(this, name, preferred);
    if (!servers.includes(name) || name in ports) return port;
    ports[name] = port;
    const other = createServer((socket) =>
      socket
        .on('error', () => undefined)
        .resume()
        .end(response),
    );
    others.push(other);
    await once(other.listen(port, '127.0.0.1'), 'listening');
    return port;
  };
  const release = (): void => {
    KeptPorts.prototype.of = choose;
    for (const other of others) other.close();
  };
  return { ports, release };
}

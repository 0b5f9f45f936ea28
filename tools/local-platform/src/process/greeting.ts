import { connect } from 'node:net';

/**
 * Sends a protocol's first bytes to a port of 127.0.0.1, and checks that the response matches.
 * An open port is not sufficient: another program may use it, or the server may still be loading.
 */
export function greets(port: number, hello: Buffer | string, response: RegExp, timeoutMs = 1000): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1');
    const finish = (ok: boolean): void => {
      socket.destroy();
      resolve(ok);
    };
    socket.setTimeout(timeoutMs, () => finish(false));
    socket.on('error', () => finish(false));
    socket.on('close', () => resolve(false));
    socket.on('connect', () => socket.write(hello));
    socket.on('data', (data) => finish(response.test(data.toString('latin1'))));
  });
}

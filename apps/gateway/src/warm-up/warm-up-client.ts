import { LoadConnection } from '@floodgate/platform';

/** More than a turn of the event loop serves, so that some requests wait, as in an opening. */
const connections = 96;
/** V8 optimizes a function fully after 3,000 calls, and begins again when it meets objects of a new shape. */
const requestsMax = 12_000;

export interface WarmUpRequest {
  readonly bytes: string;
  readonly status: number;
}

/** Sends requests over a few connections, one at a time on each. @throws if a response has an unexpected status */
export async function sendWarmUp(port: number, maxMs: number, request: (nth: number) => WarmUpRequest): Promise<void> {
  const untilMs = performance.now() + maxMs;
  let sent = 0;
  const sendOn = async (connection: LoadConnection): Promise<void> => {
    while (sent < requestsMax && performance.now() < untilMs) {
      const { bytes, status: expected } = request(sent++);
      const [status, response] = await new Promise<[number, Buffer]>((resolve) =>
        connection.send(bytes, (...answer) => resolve(answer)),
      );
      if (status !== expected)
        throw new Error(`the warm-up was answered: ${response.toString('latin1', 0, 500) || 'connection lost'}`);
    }
  };
  const all = Array.from({ length: connections }, () => new LoadConnection(new URL(`http://127.0.0.1:${port}`)));
  await Promise.all(all.map((connection) => sendOn(connection).finally(() => connection.close())));
}

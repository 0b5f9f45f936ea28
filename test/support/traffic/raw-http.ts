import net from 'node:net';

/** The response on a raw connection. `status` 0: the connection was closed without a response. */
export interface RawResponse {
  status: number;
  headers: Record<string, string>;
  text: string;
  /** The statuses of all answers on the connection, for pipelined requests. */
  statuses: number[];
}

export interface RawOptions {
  /** Behaves like a slow client: sends another `piece` every `everyMs`. */
  drip?: { piece: string; everyMs: number };
  /** The time limit for reading, if the server keeps the connection open. */
  untilMs?: number;
}

/** Sends the bytes unchanged, and reads until the server closes the connection or the time is over. A reset causes no error. */
export async function sendRaw(
  origin: string,
  bytes: string | Buffer,
  { drip, untilMs = 25_000 }: RawOptions = {},
): Promise<RawResponse> {
  const { hostname, port } = new URL(origin);
  const socket = net.connect({ host: hostname, port: Number(port) });
  const received: Buffer[] = [];
  let timer: NodeJS.Timeout | undefined;
  await new Promise<void>((resolve) => {
    const deadline = setTimeout(resolve, untilMs);
    const end = (): void => {
      clearTimeout(deadline);
      resolve();
    };
    socket.on('data', (chunk: Buffer) => {
      received.push(chunk);
      if (!drip && isComplete(Buffer.concat(received))) end();
    });
    socket.on('close', end);
    socket.on('error', end); // A reset ends the response too.
    socket.write(bytes);
    if (drip) timer = setInterval(() => socket.write(drip.piece), drip.everyMs);
  });
  clearInterval(timer);
  socket.destroy();
  return parse(Buffer.concat(received).toString('latin1'));
}

/** Returns a valid request line with headers, which a test can then damage. */
export function requestText(
  origin: string,
  method: string,
  path: string,
  headers: Record<string, string>,
  body = '',
): string {
  const all = { host: new URL(origin).host, connection: 'close', ...headers };
  return `${method} ${path} HTTP/1.1\r\n${Object.entries(all)
    .map(([name, value]) => `${name}: ${value}\r\n`)
    .join('')}\r\n${body}`;
}

/** Whether the bytes contain a complete answer with a Content-Length, on a connection that stays open. */
function isComplete(bytes: Buffer): boolean {
  const text = bytes.toString('latin1');
  const headEnd = text.indexOf('\r\n\r\n');
  const length = /\r\ncontent-length: (\d+)\r\n/i.exec(text)?.[1];
  return (
    headEnd > 0 &&
    /\r\nconnection: close\r\n/i.test(text) &&
    length !== undefined &&
    bytes.length >= headEnd + 4 + Number(length)
  );
}

function parse(received: string): RawResponse {
  const text = received.replace(/^(HTTP\/1\.1 1\d\d [^\r]*\r\n\r\n)+/, ''); // Ignore interim answers such as "100 Continue".
  const statuses = [...text.matchAll(/HTTP\/1\.1 (\d{3})/g)].map((match) => Number(match[1]));
  const [head = '', ...rest] = text.split('\r\n\r\n');
  const headers = Object.fromEntries(
    head
      .split('\r\n')
      .slice(1)
      .map((line) => [line.slice(0, line.indexOf(':')).toLowerCase(), line.slice(line.indexOf(':') + 1).trim()]),
  );
  return { status: statuses[0] ?? 0, headers, text: rest.join('\r\n\r\n'), statuses };
}

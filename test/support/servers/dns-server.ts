import { createSocket } from 'node:dgram';
import { once } from 'node:events';

const headerBytes = 12;
const responseCodes = { found: 0, serverFailure: 2, unknownName: 3 };

/** A DNS server on loopback that has only TXT records (RFC 1035). */
export class FakeDnsServer {
  /** By name. Null: the server fails. */
  records: Record<string, readonly string[]> | null = {};
  private readonly socket = createSocket('udp4', (query, { port, address }) =>
    this.socket.send(this.responseTo(query), port, address),
  );

  /** Starts with valid records for SPF and DMARC of this domain. */
  static async start(domain: string): Promise<FakeDnsServer> {
    const server = new FakeDnsServer();
    server.records = { [domain]: ['v=spf1 mx -all'], [`_dmarc.${domain}`]: ['v=DMARC1; p=reject'] };
    await once(server.socket.bind(0, '127.0.0.1'), 'listening');
    return server;
  }

  /** For `--dns-server`. */
  get address(): string {
    return `127.0.0.1:${this.socket.address().port}`;
  }

  stop(): void {
    this.socket.close();
  }

  private responseTo(query: Buffer): Buffer {
    const labels: string[] = [];
    let end = headerBytes;
    for (; query[end]! > 0; end += query[end]! + 1)
      labels.push(query.toString('ascii', end + 1, end + 1 + query[end]!));
    const records = this.records?.[labels.join('.').toLowerCase()] ?? [];
    const code = this.records === null ? 'serverFailure' : records.length > 0 ? 'found' : 'unknownName';
    const header = Buffer.of(
      query[0]!,
      query[1]!,
      0x81,
      0x80 | responseCodes[code],
      0,
      1,
      0,
      records.length,
      0,
      0,
      0,
      0,
    );
    // The question is its name, a zero, its type and its class.
    return Buffer.concat([header, query.subarray(headerBytes, end + 5), ...records.map(txtRecord)]);
  }
}

/** Splits the text into short parts, as servers must split long records. */
function txtRecord(text: string): Buffer {
  const data = Buffer.concat(text.match(/.{1,20}/g)!.map((part) => Buffer.of(part.length, ...Buffer.from(part))));
  // The question's name, type TXT, class IN, a time to live of 0, and the length of the data.
  return Buffer.concat([Buffer.of(0xc0, headerBytes, 0, 16, 0, 1, 0, 0, 0, 0, 0, data.length), data]);
}

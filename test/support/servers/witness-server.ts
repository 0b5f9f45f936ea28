import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { LocalServer } from '@floodgate/platform/testing';

const configuration = `
[ req ]
distinguished_name = name
[ name ]
[ root ]
basicConstraints = critical, CA:true
keyUsage = critical, keyCertSign
[ signer ]
basicConstraints = CA:false
keyUsage = critical, digitalSignature
extendedKeyUsage = critical, timeStamping
[ tsa ]
default_tsa = witness
[ witness ]
serial = $ENV::SERIAL_FILE
signer_cert = signer.pem
signer_key = signer.key
signer_digest = sha256
default_policy = 1.2.3.4.1
digests = sha256
ess_cert_id_alg = sha256
`;

/** A time-stamping authority (RFC 3161) on this machine: `openssl ts` behind HTTP. Each one has a root of its own. */
export class WitnessServer extends LocalServer {
  private readonly dir = mkdtempSync(path.join(tmpdir(), 'witness-'));
  readonly rootFile = path.join(this.dir, 'root.pem');
  /** How many requests have arrived. */
  asked = 0;
  /** Changes the response to a request. Null means status 503. */
  answer: (reply: Buffer) => Buffer | null | Promise<Buffer | null> = (reply) => reply;

  static async start(): Promise<WitnessServer> {
    const witness = new WitnessServer();
    writeFileSync(path.join(witness.dir, 'openssl.cnf'), configuration);
    const certify = 'req -x509 -config openssl.cnf -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30';
    await witness.openssl(`${certify} -extensions root -subj /CN=root.witness.example -keyout root.key -out root.pem`);
    await witness.openssl(
      `${certify} -extensions signer -subj /CN=witness.example -keyout signer.key -out signer.pem -CA root.pem -CAkey root.key`,
    );
    return witness.listen();
  }

  get url(): string {
    return this.origin;
  }

  get rootPem(): string {
    return readFileSync(this.rootFile, 'utf8');
  }

  /** Stamps a text now. Returns the token in base64. */
  async stamp(text: string): Promise<string> {
    return (await this.responseFor(text, ' -token_out')).toString('base64');
  }

  /** The whole answer to a request for this text. */
  async responseFor(text: string, options = ''): Promise<Buffer> {
    return this.reply(await this.openssl(`ts -query -sha256 -cert -data ${this.fileWith(text)}`), options);
  }

  /** Whether `openssl ts -verify` accepts a token, in base64, for this text and this authority's root. */
  accepts(token: string, text: string): Promise<boolean> {
    const stamp = this.fileWith(Buffer.from(token, 'base64'));
    const data = this.fileWith(text);
    return this.openssl(`ts -verify -token_in -in ${stamp} -data ${data} -CAfile root.pem`).then(
      () => true,
      () => false,
    );
  }

  override async stop(): Promise<void> {
    await super.stop();
    rmSync(this.dir, { recursive: true, force: true });
  }

  protected async serve(request: IncomingMessage, body: Buffer, response: ServerResponse): Promise<void> {
    this.asked++;
    if (request.headers['content-type'] !== 'application/timestamp-query') return void response.writeHead(415).end();
    const reply = await this.reply(body).then(this.answer, () => null);
    response.writeHead(reply ? 200 : 503, { 'content-type': 'application/timestamp-reply' }).end(reply);
  }

  private reply(query: Buffer, options = ''): Promise<Buffer> {
    return this.openssl(`ts -reply -config openssl.cnf -queryfile ${this.fileWith(query)}${options}`);
  }

  private fileWith(content: string | Buffer): string {
    const name = randomUUID();
    writeFileSync(path.join(this.dir, name), content);
    return name;
  }

  /** Each call has its own file for the serial number, because calls at the same time would damage a shared one. */
  private async openssl(args: string): Promise<Buffer> {
    const env = { PATH: process.env['PATH'], SERIAL_FILE: this.fileWith(`${randomUUID().slice(0, 8)}\n`) };
    return (await promisify(execFile)('openssl', args.split(' '), { cwd: this.dir, env, encoding: 'buffer' })).stdout;
  }
}

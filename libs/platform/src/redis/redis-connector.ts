import { createConnection } from 'node:net';
import * as tls from 'node:tls';
import { AbstractConnector, type StandaloneConnectionOptions } from 'ioredis';

/**
 * Opens the sockets of ioredis. Its own connector listens only for the first error of a socket. A TLS socket can emit a second one, which
 * would end the process.
 */
export class RedisConnector extends AbstractConnector {
  private readonly options: StandaloneConnectionOptions;

  constructor(options: unknown) {
    super((options as { disconnectTimeout: number }).disconnectTimeout);
    this.options = options as StandaloneConnectionOptions;
  }

  override async connect(): ReturnType<AbstractConnector['connect']> {
    const { path, host, port = 6379, family } = this.options;
    const address = path ? { path } : { host, port, family };
    this.connecting = true;
    const secure = this.options.tls as tls.ConnectionOptions | undefined; // ioredis has replaced the names of its profiles.
    this.stream = secure ? tls.connect({ ...address, ...secure }) : createConnection(address);
    this.stream.on('error', (error: Error) => {
      this.firstError ??= error;
    });
    return this.stream;
  }
}

import { once } from 'node:events';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { MessageChannel, Worker } from 'node:worker_threads';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import type { ProxyChange, ProxyData, ProxyRequest } from './proxy-thread.js';

const sourceUrl = (file: string): URL => pathToFileURL(path.join(repositoryRoot(), file));

/**
 * A `TcpProxy` on a thread of its own. On the thread of the virtual buyers, it would delay every query and message whenever they are
 * busy.
 */
export class ThreadedProxy {
  /** The URL of the target through the proxy, after its start. */
  url = '';
  private worker!: Worker;

  constructor(private readonly target: string) {}

  /** @returns {@link url} */
  async start(): Promise<string> {
    const workerData: ProxyData = {
      target: this.target,
      proxyModule: sourceUrl('libs/platform/src/support/tcp-proxy.ts').href,
    };
    this.worker = new Worker(sourceUrl('tools/chaos/src/proxy-thread.ts'), { workerData, execArgv: [] });
    [this.url] = (await once(this.worker, 'message')) as [string];
    return this.url;
  }

  /** Makes the changes in order, with no traffic between them. Resolves when they are in effect. */
  async change(...changes: ProxyChange[]): Promise<void> {
    const { port1, port2: done } = new MessageChannel();
    this.worker.postMessage({ changes, done } satisfies ProxyRequest, [done]);
    await once(port1, 'message');
    port1.close();
  }

  async stop(): Promise<void> {
    await this.worker?.terminate();
  }
}

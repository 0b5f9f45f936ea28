// The thread of a ThreadedProxy. Node runs this file and the proxy's as they are, without a build.
import { parentPort, workerData, type MessagePort } from 'node:worker_threads';

import type * as faults from '@floodgate/platform/faults';

export interface ProxyData {
  readonly target: string;
  /** The URL of the file that exports `TcpProxy`. */
  readonly proxyModule: string;
}

/** A method of `TcpProxy`, or its new delay. */
export type ProxyChange = 'accept' | 'cut' | 'hold' | 'refuse' | 'release' | { readonly delayMs: number };

export interface ProxyRequest {
  readonly changes: readonly ProxyChange[];
  /** Gets a message when the changes are in effect. */
  readonly done: MessagePort;
}

const { target, proxyModule } = workerData as ProxyData;
const { TcpProxy } = (await import(proxyModule)) as Pick<typeof faults, 'TcpProxy'>;
const proxy = new TcpProxy(new URL(target));

parentPort!.on('message', ({ changes, done }: ProxyRequest) => {
  for (const change of changes) {
    if (typeof change === 'string') proxy[change]();
    else proxy.delayMs = change.delayMs;
  }
  done.postMessage(null);
});
parentPort!.postMessage(await proxy.start());

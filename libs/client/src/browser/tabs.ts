import { underLock } from './tab-lock.js';

/** Connects the tabs of one browser. */
export interface Tabs {
  /**
   * Whether `alone` also excludes other tabs. If not, tabs open no event streams, because six streams would block a browser's other
   * requests to the gateway.
   */
  readonly connected: boolean;
  /**
   * Waits until no other tab runs work with this name, then runs `work`. Resolves to null if the signal aborts the waiting. It waits only
   * three seconds for a frozen tab, whose work goes on when that tab wakes. So the work must be safe to repeat.
   */
  alone<T>(name: string, work: () => Promise<T>, signal?: AbortSignal): Promise<T | null>;
  /** Receives what the other tabs send on this channel. */
  channel(name: string, onMessage: (message: unknown) => void): TabChannel;
}

export interface TabChannel {
  send(message: unknown): void;
  close(): void;
}

/** Connects tabs by Web Locks and `BroadcastChannel`. Old browsers and pages without https lack the locks; Node has no tabs. */
export function browserTabs(): Tabs {
  const inBrowser = typeof document !== 'undefined';
  const locks = inBrowser ? navigator.locks : undefined;
  const alone = inThisTab();
  return {
    connected: Boolean(locks) || !inBrowser,
    alone: async (name, work, signal) => {
      const started = locks && (await underLock(`floodgate:${name}`, work, signal));
      if (started) return started.result;
      // A browser that blocks cookies refuses locks, too.
      return signal?.aborted ? null : alone(name, work, signal);
    },
    channel: (name, onMessage) => {
      if (!inBrowser || typeof BroadcastChannel === 'undefined') return { send: () => {}, close: () => {} };
      const channel = new BroadcastChannel(`floodgate:${name}`);
      channel.addEventListener('message', ({ data }) => onMessage(data));
      return { send: (message) => channel.postMessage(message), close: () => channel.close() };
    },
  };
}

/** Runs work with the same name one after another, but only within this tab. */
function inThisTab(): Tabs['alone'] {
  const last = new Map<string, Promise<unknown>>();
  return async (name, work, signal) => {
    const before = last.get(name) ?? Promise.resolve();
    const mine = before.then(() => (signal?.aborted ? null : work()));
    const settled = mine.catch(() => undefined);
    last.set(name, settled);
    void settled.then(() => last.get(name) === settled && last.delete(name));
    return mine;
  };
}

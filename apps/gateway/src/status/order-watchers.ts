import { Injectable } from '@nestjs/common';
import type { MessageBody } from '@floodgate/contracts';

type Listener = (version: number) => void;

/** Notifies streams and waiting requests that an order has changed. */
@Injectable()
export class OrderWatchers {
  private readonly listeners = new Map<string, Set<Listener>>();

  /** Calls the listener with the version of each event about this order. @returns removes the listener */
  watch(rid: string, listener: Listener): () => void {
    const watching = this.listeners.get(rid) ?? new Set();
    this.listeners.set(rid, watching.add(listener));
    return () => {
      watching.delete(listener);
      if (watching.size === 0 && this.listeners.get(rid) === watching) this.listeners.delete(rid);
    };
  }

  /** Resolves at the next event about this order, or after `waitMaxMs`, because events can get lost. */
  nextChange(rid: string, waitMaxMs: number): Promise<void> {
    return new Promise((resolve) => {
      const finish = (): void => {
        clearTimeout(timer);
        unwatch();
        resolve();
      };
      const timer = setTimeout(finish, waitMaxMs);
      const unwatch = this.watch(rid, finish);
    });
  }

  hear({ orders }: MessageBody<'order.created'>): void {
    for (const { rid, version } of orders) for (const listener of this.listeners.get(rid) ?? []) listener(version);
  }
}

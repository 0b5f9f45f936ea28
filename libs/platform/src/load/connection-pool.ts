import Denque from 'denque';

import { LoadConnection, type OnResponse } from './load-connection.js';

/** Connections are opened a few at a time, because the queue of a listening socket is short. */
const openedAtOnce = 100;

/** Kept-alive connections, opened as they are needed up to a limit, as a proxy in front of the gateway holds them. */
export class ConnectionPool {
  private readonly all: LoadConnection[] = [];
  private readonly free: LoadConnection[] = [];
  private isClosed = false;
  private readonly waiting = new Denque<{ request: () => string; onResponse: OnResponse }>();

  constructor(
    private readonly origin: URL,
    private readonly connectionsMax: number,
  ) {}

  /**
   * Sends at once if a connection is free or may be opened, otherwise when one becomes free. @param request returns the text of the
   * request; it is sent as latin1
   */
  send(request: () => string, onResponse: OnResponse): void {
    const connection = this.free.pop() ?? this.open();
    if (connection) this.sendOn(connection, request, onResponse);
    else this.waiting.push({ request, onResponse });
  }

  /**
   * Opens connections before they are needed, until there are this many. Each sends a request, because gateways close silent ones.
   * @param request returns the text for the nth connection
   */
  async prepare(count: number, request: (nth: number) => string): Promise<void> {
    while (this.all.length < count) {
      const responded: Promise<void>[] = [];
      while (responded.length < openedAtOnce && this.all.length < count) {
        const nth = this.all.length;
        const connection = this.open();
        if (!connection) return;
        responded.push(
          new Promise((done) => {
            this.sendOn(
              connection,
              () => request(nth),
              () => done(),
            );
          }),
        );
      }
      await Promise.all(responded);
    }
  }

  close(): void {
    this.isClosed = true; // Otherwise `prepare` would go on.
    this.waiting.clear();
    for (const connection of this.all) connection.close();
  }

  private open(): LoadConnection | null {
    if (this.isClosed || this.all.length >= this.connectionsMax) return null;
    const connection = new LoadConnection(this.origin);
    this.all.push(connection);
    return connection;
  }

  private sendOn(connection: LoadConnection, request: () => string, onResponse: OnResponse): void {
    connection.send(request(), (status, response) => {
      const next = this.waiting.shift();
      if (next) this.sendOn(connection, next.request, next.onResponse);
      else this.free.push(connection);
      onResponse(status, response);
    });
  }
}

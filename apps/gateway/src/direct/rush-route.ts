import type { IncomingMessage, ServerResponse } from 'node:http';

/** Requests that can wait: polls and pages, and buyers who need an entry token. */
export type LowPriority = 'reads' | 'newcomers';

/**
 * What a route has done with a request. `refused`: from memory, without reading it. `unusual`: the request was neither
 * answered nor changed, so that Fastify can serve it.
 */
export type Served = 'read' | 'refused' | 'unusual';

/** A request that came in a rush. */
export interface Arrival {
  readonly raw: IncomingMessage;
  readonly response: ServerResponse;
  /** What the path names: a sale, or a shop's order number. */
  readonly id: string;
  /** By `performance.now()`. */
  readonly atMs: number;
}

/** A route whose requests are served before Fastify sees them. */
export interface RushRoute {
  /** The ID in the path of a request. Null for requests to other routes. */
  idOf(raw: IncomingMessage): string | null;
  /** The kind of a request that can give way to others, or null if it should be served soon. */
  lowPriorityOf(arrival: Arrival): LowPriority | null;
  /** @param waitedMs Infinity if the request is late, or too many others wait */
  serve(arrival: Arrival, waitedMs: number): Served;
}

import type { IncomingMessage } from 'node:http';
import { Injectable } from '@nestjs/common';
import { DirectEndpoints } from '../direct/direct-endpoints.js';
import { DirectRequest } from '../direct/direct-request.js';
import { DirectRoute } from '../direct/direct-route.js';
import type { Arrival, LowPriority, RushRoute, Served } from '../direct/rush-route.js';
import { unreadableStatus } from '../http/readable-request.js';
import { itemsOnce } from '../reservation/reservation-request.js';
import { QueueEntries } from './queue-entries.js';

const puts = new DirectRoute('putQueueEntry', { rule: itemsOnce });
const reads = new DirectRoute('getQueueEntry');

/** Serves queue entries before Fastify sees them. Under overload, storing an entry comes before reading one. */
@Injectable()
export class QueueRoute implements RushRoute {
  private readonly put: ReturnType<DirectEndpoints['of']>;
  private readonly get: ReturnType<DirectEndpoints['of']>;

  constructor(endpoints: DirectEndpoints, entries: QueueEntries) {
    this.put = endpoints.of(
      puts,
      (call) => entries.put(call),
      (_, response) => {
        if (response.ok) endpoints.responses.backlog.decided();
      },
    );
    this.get = endpoints.of(reads, (call) => entries.get(call));
  }

  idOf(raw: IncomingMessage): string | null {
    return puts.saleIdOf(raw) ?? reads.saleIdOf(raw);
  }

  lowPriorityOf({ raw }: Arrival): LowPriority | null {
    return raw.method === 'GET' ? 'reads' : null;
  }

  /** Unlike a reservation, an entry is never refused for having waited too long, because its retry would get a worse rank. */
  serve({ raw, response, id: saleId, atMs }: Arrival): Served {
    const isRead = raw.method === 'GET';
    if (unreadableStatus(raw) !== null || (isRead ? hasBody(raw) : !puts.hasPlainBody(raw))) return 'unusual';
    (isRead ? this.get : this.put)(new DirectRequest(raw, { saleId }, 0, atMs), response);
    return 'read';
  }
}

const hasBody = ({ headers }: IncomingMessage): boolean =>
  headers['content-length'] !== undefined || headers['transfer-encoding'] !== undefined;

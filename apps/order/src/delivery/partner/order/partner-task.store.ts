import { Batcher, Database, LeasedRows, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { addTasksSql, type TaskCause } from '../../../purchase/order/notify-partner.js';
import { keyText, keyValues, type OrderKey, type PartnerOrder } from './partner-order.js';

export interface PartnerTask extends OrderKey {
  version: string;
  needsResult: boolean;
  attempts: number;
  ageSeconds: number;
}

const together = { sizeMax: 256, batchesInFlightMax: 1, paceMs: () => 20 } as const;

/** `isCalledBack`: by the job. */
type Finished = OrderKey & { version: string; isCalledBack: boolean };

/** Orders of partners that may not be finished, or whose partner may not know their state. */
@Injectable()
export class PartnerTaskStore {
  readonly waiting = new LeasedRows<PartnerTask>(this.database, {
    name: 'partner-task',
    table: 'partner_task',
    keepsFinished: false,
    key: { partner: 'partner', orderId: 'order_id' },
    columns: `t.partner, t.order_id AS "orderId", t.version, t.needs_result AS "needsResult", extract(epoch FROM clock_timestamp() - t.created_at)::float8 AS "ageSeconds"`,
    joins: '',
    batchMax: 128,
    backOff: { firstSeconds: 1, maxSeconds: 120 },
    failure: "a partner's order could not be finished or reported",
    gauges: {
      waiting: [
        'floodgate_partner_tasks_waiting',
        'Orders of partners that wait for their codes, a callback or a settlement.',
      ],
      oldestSeconds: ['floodgate_partner_task_oldest_seconds', 'How long the oldest of these orders has waited.'],
    },
  });
  private readonly finisher = new Batcher<Finished, boolean>((all) => this.finishAll(all), together);
  private readonly promiser = new Batcher<OrderKey, void>(async (keys) => {
    await this.add(this.database, keys, 'answered-issuing');
    return keys.map(() => undefined);
  }, together);

  constructor(private readonly database: Database) {}

  async add(from: Transaction | Database, keys: readonly OrderKey[], cause: TaskCause): Promise<void> {
    if (keys.length === 0) return;
    await from.query({
      name: `partner-task-add-${cause}`,
      text: addTasksSql('unnest($1::text[], $2::text[]) AS n (partner, order_id)', cause),
      values: keyValues(keys),
    });
  }

  /** The partner was told that its codes are being issued, so it waits for a callback. */
  promiseCallback(key: OrderKey): Promise<void> {
    return this.promiser.request(key);
  }

  /** A request has finished the order, and its response tells the partner. */
  async responded({ partner, orderId, taskVersion: version }: PartnerOrder): Promise<void> {
    if (version) await this.finisher.request({ partner, orderId, version, isCalledBack: false });
  }

  /** False: the task stays, because the order has changed again since the job took it. */
  finish({ partner, orderId, version }: PartnerTask): Promise<boolean> {
    return this.finisher.request({ partner, orderId, version, isCalledBack: true });
  }

  /** Skips locked rows: they are getting a new version, and waiting for them could deadlock. */
  private async finishAll(all: readonly Finished[]): Promise<boolean[]> {
    const rows = await this.database.query<OrderKey>({
      name: 'partner-task-finish',
      text: `DELETE FROM partner_task WHERE ctid = ANY (ARRAY(
          SELECT t.ctid FROM json_to_recordset($1) AS n (partner text, "orderId" text, version uuid, "isCalledBack" boolean), LATERAL (
            SELECT ctid FROM partner_task WHERE partner = n.partner AND order_id = n."orderId" AND version = n.version
              AND (n."isCalledBack" OR NOT needs_callback)
            FOR UPDATE SKIP LOCKED) AS t))
        RETURNING partner, order_id AS "orderId"`,
      values: [JSON.stringify(all)],
    });
    const gone = new Set(rows.map(keyText));
    return all.map((one) => gone.has(keyText(one)));
  }
}

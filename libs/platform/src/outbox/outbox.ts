import type { MessageBody, MessageName } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { encodeBody } from '../messaging/message-codec.js';
import type { Transaction } from '../postgres/database.js';
import { workHeaders } from '../telemetry/work.js';

/** Rows per statement. Each number of rows has its own prepared statement. */
const rowsMax = 8;

/** Writes messages in the transaction of the change that they report, so both are committed or neither. */
@Injectable()
export class Outbox {
  private wakeRelay: () => void = () => undefined;

  /**
   * Adds one message per body. They are published soon after the commit, at least once and in any order, so consumers compare versions.
   * With `canWait`, they go out with the relay's next run, within a second.
   * @throws PermanentError if a body does not fit its schema
   */
  async add<N extends MessageName>(
    tx: Transaction,
    name: N,
    bodies: MessageBody<N>[],
    { canWait = false }: { canWait?: boolean } = {},
  ): Promise<void> {
    if (bodies.length === 0) return;
    const { requestId = null, traceparent = null } = workHeaders();
    for (let from = 0; from < bodies.length; from += rowsMax) {
      const some = bodies.slice(from, from + rowsMax);
      // One parameter per body: in an array, every quote of the JSON would have to be escaped and parsed again.
      const rows = some.map((_, at) => `($1, $2, $3, $${at + 4})`).join(', ');
      await tx.query(
        {
          name: `outbox-add-${some.length}`,
          text: `INSERT INTO outbox (name, request_id, traceparent, body) VALUES ${rows}`,
        },
        [name, requestId, traceparent, ...some.map((body) => encodeBody(name, body))],
      );
    }
    // Always the same function: a second wake-up would make the relay run again, and find nothing.
    if (!canWait) tx.afterCommit(this.wakeRelay);
  }

  onWake(wake: () => void): void {
    this.wakeRelay = wake;
  }
}

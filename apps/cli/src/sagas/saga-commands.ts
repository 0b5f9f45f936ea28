import { command, type Command } from '../command/command.js';
import { limitOption } from '../command/options.js';
import { pagedTable } from '../output/list.js';

export const sagaCommands: readonly Command[] = [
  command({
    name: 'sagas stuck',
    about: 'list orders stuck between steps, oldest first, with the cause, attempts and next retry',
    operation: 'listSagas',
    options: [limitOption],
    run: (call) =>
      pagedTable(call, 'listSagas', {}, [
        { head: 'order', cell: (one) => one.orderId },
        { head: 'waits', cell: (one) => one.kind },
        { head: 'since', cell: (one) => one.since },
        { head: 'attempts', cell: (one) => one.attempts },
        { head: 'next', cell: (one) => one.nextAttemptAt },
        { head: 'reason', cell: (one) => one.reason },
        { head: 'payment', cell: (one) => one.refundId ?? one.paymentId },
        { head: 'last error', cell: (one) => one.lastError, widthMax: 80 },
      ]),
  }),
];

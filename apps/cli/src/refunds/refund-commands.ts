import { command, type Command } from '../command/command.js';
import { auditReason } from '../command/options.js';

export const refundCommands: readonly Command[] = [
  command({
    name: 'refunds settle',
    about: "settle a refund that the buyer's bank sent back",
    operation: 'settleRefund',
    parameters: [{ name: 'payment-id', about: 'the payment or its partial refund, as listed by sagas stuck' }],
    options: [
      {
        flags: '--by <who>',
        about: 'provider: refund the payment again in the same way; staff: the money went back in another way',
        choices: ['provider', 'staff'],
        required: true,
      },
      auditReason,
    ],
    async run({ gateway, args: [id], options: { by, reason } }) {
      const refund = await gateway.call('settleRefund', { path: { id }, body: { by, reason } });
      const lines = [
        `the refund of ${refund.paymentId} is ${refund.state === 'DONE' ? 'settled' : 'being made again'}`,
      ];
      return { value: refund, lines };
    },
  }),
];

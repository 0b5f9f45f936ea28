import { command, type Command } from '../command/command.js';
import { auditReason } from '../command/options.js';

export const refundCommands: readonly Command[] = [
  command({
    name: 'refunds settle',
    about: 'settle a refund that was refused, returned by the bank, or left to the shop',
    operation: 'settleRefund',
    parameters: [{ name: 'payment-id', about: 'the payment or partial refund ID from `sagas stuck`' }],
    options: [
      {
        flags: '--by <who>',
        about:
          'provider: retry the refund to the original payment method; staff: record that it was refunded another way',
        choices: ['provider', 'staff'],
        required: true,
      },
      auditReason,
    ],
    async run({ gateway, args: [id], options: { by, reason } }) {
      const refund = await gateway.call('settleRefund', { path: { id }, body: { by, reason } });
      const lines = [`the refund of ${refund.paymentId} is ${refund.state === 'DONE' ? 'settled' : 'being retried'}`];
      return { value: refund, lines };
    },
  }),
];

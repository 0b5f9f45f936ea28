import { command, type Command } from '../command/command.js';
import { integer, saleId } from '../command/options.js';
import { Failure } from '../failure.js';
import { checkedId } from '../gateway/checked-input.js';
import type { Gateway } from '../gateway/gateway.client.js';
import type { Raffle } from '../raffle/raffle-text.js';
import { isOver, sampleFrame, sampleLine, sampleOf, type Sample } from './funnel.js';
import { watch } from '../output/watch.js';

export const tailCommands: readonly Command[] = [
  command({
    name: 'tail',
    about: 'watch the live figures of a sale until it has ended and no order is open',
    details: [
      'Prints one line for each update if the output is not a terminal, and with `--json` one object for each. A raffle also shows its entries and its draw.',
    ],
    role: 'merchant (own sales), approver, operator or auditor',
    parameters: [saleId],
    options: [
      {
        flags: '--every <seconds>',
        about: 'the time between two updates',
        parse: integer('--every', 1, 3_600),
        default: 2,
      },
      { flags: '--count <n>', about: 'end after this many updates', parse: integer('--count', 1, 1_000_000) },
    ],
    // Reads the first event of the live page's stream at each look. The gateway has everything in it in memory.
    run(call) {
      const { gateway, args, options } = call;
      const query = { saleId: checkedId(args[0]) };
      const { every, count } = options;
      const readRaffle = raffleReader(gateway, query.saleId);
      let last: Sample | null = null;
      return watch(call, { everySeconds: every, ...(count ? { looksMax: count } : {}) }, async () => {
        const live = sampleOf(await gateway.firstEvent('streamLiveSale', { query }));
        const [sample, before] = [{ ...live, ...(await readRaffle()) }, last];
        last = sample;
        return {
          value: sample,
          line: sampleLine(sample, before),
          frame: (columns) => sampleFrame(sample, before, columns),
          over: isOver(sample),
        };
      });
    },
  }),
];

/** Reads the sale's raffle. It adds nothing to a sample if the sale is no raffle, or the raffle cannot be read at the moment. */
function raffleReader(gateway: Gateway, id: string): () => Promise<{ raffle?: Raffle }> {
  let isRace = false;
  return async () => {
    try {
      return isRace ? {} : { raffle: await gateway.call('getRaffle', { path: { saleId: id } }) };
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      isRace = error.problem?.code === 'NOT_FOUND';
      return {};
    }
  };
}

import { isRaffle } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { integer, saleId } from '../command/options.js';
import { checkedId } from '../gateway/checked-input.js';
import { isOver, sampleFrame, sampleLine, sampleOf, type Sample } from './funnel.js';
import { watch } from '../output/watch.js';

export const tailCommands: readonly Command[] = [
  command({
    name: 'tail',
    about: "watch a sale's live figures until it ends and no orders are open",
    details: [
      'Prints one line per update when the output is not a terminal, or one object per update with `--json`. Raffles also show their entries and draw.',
    ],
    operation: 'streamLiveSale',
    parameters: [saleId],
    options: [
      {
        flags: '--every <seconds>',
        about: 'the interval between updates',
        parse: integer('--every', 1, 3_600),
        default: 2,
      },
      { flags: '--count <n>', about: 'stop after this many updates', parse: integer('--count', 1, 1_000_000) },
    ],
    // Reads the first event of the live page's stream at each look. The gateway has everything in it in memory.
    run(call) {
      const { gateway, args, options } = call;
      const query = { saleId: checkedId(args[0]) };
      const { every, count } = options;
      let last: Sample | null = null;
      return watch(call, { everySeconds: every, ...(count ? { looksMax: count } : {}) }, async () => {
        const live = await gateway.firstEvent('streamLiveSale', { query });
        const raffle = isRaffle(live) ? { raffle: await gateway.call('getRaffle', { path: query }) } : {};
        const sample = { ...sampleOf(live), ...raffle };
        const before = last;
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

import { expect, it } from '@jest/globals';
import { withPicturesOnFailure } from '../../../support/browser/picture.js';
import { buyersWalk } from './buyers-walk.js';
import { steerSale } from './live-walk.js';
import { ordersWalk } from './orders-walk.js';
import { queuesWalk } from './queues-walk.js';
import { salesWalk } from './sales-walk.js';
import type { Stage } from './stage.js';
import { supportWalk } from './support-walk.js';

/** Declares the walk through a whole sale. Each part continues where the last one ended. */
export function walkTests(stageOf: () => Stage, { products, letters }: { products: number; letters: number }): void {
  const parts: Record<string, (stage: Stage) => Promise<void>> = {
    [`a spreadsheet of ${products} products becomes a sale, and a second person approves it`]: (stage) =>
      salesWalk(stage, products),
    'buyers buy in the storefront': buyersWalk,
    'the operator adds units, pauses and resumes': steerSale,
    'the merchant ships by file, and refunds one order': ordersWalk,
    'the support answers "I won but have nothing"': supportWalk,
    [`an SRE replays ${letters} messages that failed for one cause`]: (stage) => queuesWalk(stage, letters),
  };
  const pages = () =>
    stageOf()
      .browser.contexts()
      .flatMap((context) => context.pages());
  it.each(Object.entries(parts).map(([what, walk], at) => [what, walk, at + 1] as const))(
    'without a terminal: %s',
    async (_what, walk, number) => {
      await expect(withPicturesOnFailure(`walk-${number}`, pages, () => walk(stageOf()))).resolves.toBeUndefined();
    },
  );
}

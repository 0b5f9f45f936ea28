import { openTicketSale } from '../../after-the-close/closed-sale.js';
import { awaited } from '../waiting.js';
import { timeOf } from '../world.js';
import { restockAll } from './demand-acts.js';
import { change, join } from './entry-acts.js';
import { excludeWinner } from './exclusion-acts.js';
import { priceRise, prices } from './queue-records.js';
import type { QueueAct, QueueFeatures, QueueScene } from './queue-scene.js';
import { checkCopyWaits, copyRemainder, moveCodesAfterClose } from './remainder-acts.js';
import { changePrices, orderEndings } from './staff-acts.js';

type Act = Omit<QueueAct, 'weight'>;

const newcomers: readonly Act[] = [{ play: join }, { play: join }, { play: join }];
const takeBack: Act = { play: excludeWinner, serves: "an excluded winner's unit is passed on" };

/** The last acts of a walk that opts in, in which people wait for a long time. */
export function waitlistActsOf({ optsIn, stock }: QueueFeatures): readonly Act[] {
  if (!optsIn) return [];
  const waiting = [...newcomers, { play: passMinute }, { play: honourRise }];
  // A sale cannot close before its wave is due.
  if (stock !== 'two lanes')
    return [...waiting, takeBack, { play: restockAll, serves: 'an entry wins after an honoured price rise' }];
  const returns = orderEndings.map(({ play }): Act => ({ play, serves: 'a unit is passed on after the close' }));
  return [
    ...waiting,
    { play: reachClosingTime },
    ...returns.slice(0, 1),
    { play: copyRemainder },
    { play: change },
    takeBack,
    ...returns.slice(1),
    { play: checkCopyWaits },
    { play: restockAll, serves: 'a restock is allocated after the close' },
  ];
}

async function passMinute({ stage, records, saleId }: QueueScene): Promise<string> {
  await stage.sql.query(
    `UPDATE orders.queue_entry SET joined_at = joined_at - interval '1 minute' WHERE sale_id = $1 AND rid IS NULL`,
    [saleId],
  );
  records.model.passTime(60_000);
  return 'a minute passes';
}

/** The model has one price per item, so there everyone who is waiting accepts the rise. Their orders must not include it. */
async function honourRise(scene: QueueScene): Promise<string> {
  const { records } = scene;
  const item = records.items.find(({ title, price }) => price === prices[title])!;
  const words = await changePrices(scene, item, { priceRise: 'honour' });
  for (const buyer of records.waiting) {
    const { items, maxTotal = Infinity } = buyer.request;
    const quantity = items.find(({ itemId }) => itemId === item.itemId)?.quantity ?? 0;
    records.enter(buyer, { ...buyer.request, acceptedTotal: maxTotal, maxTotal: maxTotal + quantity * priceRise });
  }
  return `${words}, except for those who are waiting`;
}

/** The model needs no event, because the close changes nothing for those who are already waiting. */
async function reachClosingTime(scene: QueueScene): Promise<string> {
  const { stage, caller, cast, dice, records, saleId } = scene;
  const units = dice.pick([1, 2, 4])!;
  // A sale isn't armed unless each of its vouchers has a code.
  const spare = { units, codes: units + dice.pick([0, 2, 5])! };
  const tickets = openTicketSale(caller, spare).then((sale) => moveCodesAfterClose(scene, sale, spare));
  const at = [saleId];
  const closing = caller.until(async () => {
    const { closesAt } = await caller.read(cast.merchant, 'getAdminSale', { at });
    // The API needs five seconds of notice.
    const soonMs = Date.now() + 8_000;
    if (Date.parse(closesAt) > soonMs)
      await caller.send(cast.merchant, 'updateSale', { at, body: { closesAt: timeOf(soonMs) } });
    const { rowCount } = await stage.sql.query(
      'SELECT FROM orders.sale WHERE sale_id = $1 AND closes_at_ms <= extract(epoch FROM now()) * 1000',
      at,
    );
    awaited(rowCount === 1, 'the sale closes', closesAt);
  });
  await Promise.all([closing, tickets]);
  records.hasClosed = true;
  return 'the sale closes, and the codes of another closed sale are moved';
}

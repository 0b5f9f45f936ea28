import { addPayment, priceOf, type Order } from '../records.js';
import { hasTaken, openPage, press, scan, type Page, type Pressed } from '../pages.js';
import { learnOutcome, outcomeOf, providerOf, startPayment, type Scene } from '../purchase.js';
import type { Situation } from '../situations.js';
import { awaited, demand } from '../waiting.js';
import { act, pick } from './act.js';
import { payable } from './buyer-acts.js';

/** What a buyer does with the page on the computer and the one on the phone. */
interface Habit {
  readonly does: string;
  readonly situation: Situation;
  readonly changesProvider?: true;
  pay(scene: Scene, first: Page | null, second: Page | null, die: number): Promise<(Pressed | null)[]>;
}

const payBoth: Habit['pay'] = async (scene, first, second, die) => {
  const pay = (page: Page | null) => press(scene, page, 'capture');
  const sequence = pick(['phone first', 'computer first', 'at once'], die);
  if (sequence === 'at once') return Promise.all([pay(first), pay(second)]);
  if (sequence === 'computer first') return [await pay(first), await pay(second)];
  return [await pay(second), await pay(first)].reverse();
};

const habits: readonly Habit[] = [
  {
    does: 'pays the first code',
    situation: 'two devices, the first code is tried',
    async pay(scene, first, second) {
      const pressed = await press(scene, first, 'capture');
      // A provider may have closed the first code. The buyer then uses the phone.
      return hasTaken(pressed) ? [pressed] : [pressed, await press(scene, second, 'capture')];
    },
  },
  {
    does: 'pays the second code',
    situation: 'two devices, the second code is tried',
    pay: async (scene, _first, second) => [await press(scene, second, 'capture')],
  },
  { does: 'pays both codes', situation: 'two devices, both codes are tried', pay: payBoth },
  {
    does: 'pays both, at different providers',
    situation: 'two devices, and another provider on the second',
    changesProvider: true,
    pay: payBoth,
  },
];

export const deviceActs = habits.map((habit) =>
  act({
    does: `the buyer opens % on a computer and a phone, and ${habit.does}`,
    weight: 2,
    sends: ['setRecipient', 'startPayment', 'usePaymentPage'],
    on: payable,
    play: (scene, order, die) => payOnTwoDevices(scene, order, habit, die),
    // The records learn only at its end which payment pays the order.
    isAlone: true,
  }),
);

async function payOnTwoDevices(scene: Scene, order: Order, habit: Habit, die: number): Promise<string> {
  const provider = providerOf(scene, order);
  const started = await startPayment(scene, order, provider);
  if (!started.isAccepted) return outcomeOf(started);
  const { paymentId } = started.body;
  const first = await openPage(scene, paymentId, provider, 'computer');
  const isScanned = first?.provider === 'alipay' && die % 2 === 1;
  if (isScanned) await scan(scene, first);
  const second = await openPage(scene, paymentId, providerOf(scene, order, habit.changesProvider ? 1 : 0), 'phone');
  const pressed = await habit.pay(scene, first, second, die);
  const results = pressed.map((one) => (one ? `${one.state} at ${one.provider}` : 'over'));
  const words = `${isScanned ? 'the first was scanned, ' : ''}${results.join(' and ')}`;
  const charges = [...new Map(pressed.filter(hasTaken).map((one) => [one.reference, one])).values()];
  demand(charges.length > 0 || order.session.isWithdrawn, 'a buyer can pay on one of two devices', words);
  if (charges.length === 0) return words;
  if (first && second) scene.reached.push([habit.situation, provider]);
  if (charges.length > 1) scene.reached.push(['two devices, the buyer is charged twice', provider]);
  const { provider: takenBy, reference } = await keptCharge(scene, order, charges);
  addPayment(order, { takenBy, reference, taken: priceOf(order) });
  return `${words}, ${await learnOutcome(scene, order)}`;
}

/** Waits until at most one of the charges has its money, and returns that one. If the order has ended, it may be any. */
function keptCharge({ caller, dashboards }: Scene, order: Order, charges: readonly Pressed[]): Promise<Pressed> {
  return caller.until(async () => {
    const statement = charges.length > 1 ? await dashboards.statement(order.session.id) : [];
    const kept = charges.filter(({ reference }) =>
      statement.some(({ paymentId, state }) => paymentId === reference && state === 'captured'),
    );
    awaited(kept.length <= 1, 'a buyer who is charged twice gets one charge back', order.name);
    return kept[0] ?? charges[0]!;
  });
}

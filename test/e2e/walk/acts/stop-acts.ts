import { payOnline, type Scene } from '../purchase.js';
import { act, orders } from './act.js';
import { cancel, payable } from './buyer-acts.js';

/** The switch also stops all the other walks on the platform, wherever they are. None of them may lose a rank, a unit or money. */
export const stopActs = [
  act({
    does: 'an operator stops all selling while the buyer pays %',
    weight: 1,
    sends: ['setSwitch', 'setRecipient', 'startPayment', 'usePaymentPage'],
    on: payable,
    play: (scene, order) => whileStopped(scene, () => payOnline(scene, order, 'capture')),
  }),
  act({
    does: 'an operator stops all selling while the buyer cancels %',
    weight: 1,
    sends: ['setSwitch', 'cancelOrder'],
    on: orders(({ state }) => state === 'unpaid'),
    play: (scene, order) => whileStopped(scene, () => cancel(scene, order, 'buyer')),
  }),
];

async function whileStopped({ caller, cast }: Scene, play: () => Promise<string>): Promise<string> {
  const setSelling = (value: boolean): Promise<unknown> =>
    caller.uninterrupted().must(cast.operator, 'setSwitch', { at: ['reservations.enabled'], body: { value } });
  try {
    await setSelling(false);
    return await play();
  } finally {
    await setSelling(true);
  }
}

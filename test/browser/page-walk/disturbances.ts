import { setTimeout as sleep } from 'node:timers/promises';
import type { Loss } from './network.js';
import type { Visit } from './visit.js';

const pick = <const T>(values: readonly T[], die: number): T => values[die % values.length]!;

const lose =
  (of: Loss['of']) =>
  ({ phone }: Visit, die: number): void =>
    phone.network.lose({
      of,
      how: pick(['request lost', 'response lost', '503'], die),
      skips: pick([0, 0, 1, 2], die),
    });

const leave =
  (freezes: boolean) =>
  async ({ phone }: Visit, die: number): Promise<void> => {
    const show = await phone.hide(freezes);
    await sleep(pick([100, 500, 2_000], die));
    if (freezes) phone.network.cutConnections();
    await show();
  };

/** What happens to a buyer with a phone. `die` is a random whole number. */
export const disturbances = {
  'the page is reloaded': ({ phone }) => phone.reload(),
  'the buyer goes back': ({ phone }) => phone.goBack(),
  'the tab is hidden for a moment': leave(false),
  'the tab is frozen for a moment': leave(true),
  'the buyer changes to a second tab': async ({ phone, shop }, die) => {
    const freezes = die % 2 === 0;
    if (!(await phone.switchTab(freezes))) await phone.openTab(shop.link, freezes);
  },
  'the buyer acts in a second tab, and returns': async (visit, die) => {
    await visit.phone.openTab(visit.shop.link, die % 2 === 0);
    for (let moves = 0; moves < 2; moves++) await visit.move(1_000);
    await visit.phone.switchTab(die % 3 === 0);
  },
  'the buyer looks at My orders': async ({ phone }) => {
    await phone.give({ role: 'link', name: 'My orders' });
    await sleep(500);
  },
  'a script will fail': lose('script'),
  'a reading request will fail': lose('read'),
  'a writing request will fail': lose('write'),
  'the phone goes offline': async (visit, die) => {
    await visit.phone.setOnline(false);
    for (let moves = die % 3; moves > 0; moves--) await visit.move(400);
    await sleep(pick([300, 2_000], die));
    await visit.phone.setOnline(true);
    visit.note('the phone is online again');
  },
  'the token expires': async (visit) => {
    const show = await visit.phone.hide(true);
    // The element gets a new token from its shop. It offers the login only if that one is soon refused too.
    visit.mayNeedLogin ||= visit.shop.setting.page === 'storefront' || visit.phone.network.hasExpiredTokens;
    visit.phone.network.expireTokens();
    // A token of the same second would be the same token.
    await sleep(1_000);
    await show();
  },
  'size 42 runs out': async ({ shop, note }) =>
    note(`  the change of the stock: ${await shop.removeUnits(shop.itemOf('42'))}`),
} satisfies Record<string, (visit: Visit, die: number) => void | Promise<void>>;

/** The phone is locked, and runs no script until the sale has opened. */
export async function sleepThroughOpening({ phone, shop, note }: Visit): Promise<void> {
  note('the phone sleeps through the opening');
  const show = await phone.hide(true);
  phone.network.cutConnections();
  await sleep(Math.max(0, shop.opensAtMs - Date.now()) + 2_000);
  await show();
  note('the phone wakes up');
}

export type DisturbanceName = keyof typeof disturbances;

import { expect } from '@jest/globals';
import type * as Library from '@floodgate/client';
import { eventually } from '../support/eventually.js';

type Items = Library.ReservationItem[];

export interface Scene {
  library: typeof Library;
  saleId: string;
  /** The buyer's client, which has not read the sale yet. */
  client: Library.Client;
  /** The client of another buyer. */
  stranger: () => Library.Client;
  /** Opens the buyer's page, and waits until it has loaded. Its buyer pays whenever it redirects to the provider. */
  open: () => Promise<Library.PurchaseSession>;
  /** The sale has only one pair. */
  shoes: Items;
  socks: Items;
  /** Stops or resumes the queues, as an operator does. */
  runQueues: (isRunning: boolean) => Promise<void>;
}

interface Program {
  name: string;
  /** How the sale differs from an open one that can have a queue. */
  terms?: () => Record<string, unknown>;
  /** Returns the items of every order that the buyer must then have. */
  run: (scene: Scene) => Promise<Items[]>;
}

const patiently = { timeoutMs: 60_000 };
const inSeconds = (seconds: number): string => new Date(Date.now() + seconds * 1_000).toISOString();

/** Programs that use the client as `docs/build/client.md` of 1.4 shows. */
export const programs: Program[] = [
  { name: 'a page buys in an open sale', terms: () => ({ challenge: 'proof-of-work' }), run: buyOnPage },
  { name: 'a page buys in a first-come sale', terms: () => ({ firstCome: true }), run: buyOnPage },
  {
    name: 'a page joins the queue, shows its position, and pays after winning',
    async run(scene) {
      const { library, saleId, socks } = scene;
      await stopQueueBehindStranger(scene);
      const page = await scene.open();
      page.choose(socks);
      await page.act();
      await eventually(() => {
        const { sentence, details } = library.describePurchase(page.state, 'en');
        expect(`${sentence} ${details}`).toContain("You're in the queue. 1 person is ahead of you.");
      }, patiently);
      await scene.runQueues(true);
      await eventually(async () => {
        expect(await library.getQueueEntry(scene.client, saleId)).toMatchObject({ value: { state: 'ORDERED' } });
      }, patiently);
      await pay(scene, await scene.open());
      return [socks];
    },
  },
  {
    name: 'a page enters a raffle that has a challenge, and pays after winning',
    terms: () => ({ mode: 'lottery', challenge: 'proof-of-work', entriesCloseAt: inSeconds(15) }),
    async run(scene) {
      const { library, client, saleId, shoes } = scene;
      expect(await library.enterRaffle(client, saleId, shoes[0]!.itemId)).toMatchObject({ ok: true });
      await eventually(async () => {
        expect(await library.getRaffleEntry(client, saleId)).toMatchObject({ value: { state: 'WON' } });
      }, patiently);
      await pay(scene, await scene.open());
      return [shoes];
    },
  },
  {
    name: 'a reservation that meets a queue joins it, and waits for its turn',
    async run(scene) {
      const { library, client, saleId, socks } = scene;
      await stopQueueBehindStranger(scene);
      const onWait = (): void => void scene.runQueues(true);
      return [await expectOrder(scene, socks, library.reserve(client, saleId, socks, { onWait }))];
    },
  },
  {
    name: 'a buyer gets socks directly while waiting for shoes',
    async run(scene) {
      const { library, client, saleId, shoes, socks } = scene;
      const holder = scene.stranger();
      const held = await library.reserve(holder, saleId, shoes);
      if (!held.ok) throw new Error(held.detail);
      await library.joinQueue(client, saleId, shoes);
      await eventually(async () => expect(await library.getSale(client, saleId)).toHaveProperty('value.queue'));
      await expectOrder(scene, socks, library.reserve(client, saleId, socks));
      expect(await library.cancel(holder, held.value.reservationId)).toMatchObject({ ok: true });
      await eventually(async () =>
        expect(await library.getQueueEntry(client, saleId)).toMatchObject({ value: { state: 'ORDERED' } }),
      );
      return [socks, shoes];
    },
  },
];

async function buyOnPage(scene: Scene): Promise<Items[]> {
  const page = await scene.open();
  page.choose(scene.shoes);
  // A first-come sale has no button until the page knows that it is open.
  await eventually(() => expect(page.state).toMatchObject({ action: expect.any(String), isBusy: false }));
  await page.act();
  await pay(scene, page);
  return [scene.shoes];
}

async function pay({ library }: Scene, page: Library.PurchaseSession): Promise<void> {
  await eventually(() => expect(page.state).toMatchObject({ action: 'pay', isBusy: false }), patiently);
  expect(library.describePurchase(page.state, 'en').button).toBeTruthy();
  await page.act();
  await eventually(() => expect(page.state.name).toBe('paid'), patiently);
}

/** Stops the queue, with someone else waiting in it for socks. */
async function stopQueueBehindStranger({ library, saleId, socks, stranger, runQueues }: Scene): Promise<void> {
  await runQueues(false);
  // The order service needs a moment to hear of the switch, and serves everyone who comes before that.
  await eventually(async () => {
    const other = stranger();
    await library.joinQueue(other, saleId, socks);
    await eventually(async () =>
      expect(await library.getSale(other, saleId)).toHaveProperty('value.queue.isDrawn', true),
    );
    expect(await library.getQueueEntry(other, saleId)).toMatchObject({ value: { state: 'WAITING' } });
  }, patiently);
}

async function expectOrder(
  { library, client }: Scene,
  items: Items,
  call: ReturnType<typeof Library.reserve>,
): Promise<Items> {
  const result = await call;
  if (!result.ok) throw new Error(`${result.code}: ${result.detail}`);
  const value = { state: 'ORDERED', items };
  await eventually(async () =>
    expect(await library.getReservation(client, result.value.reservationId)).toMatchObject({ value }),
  );
  return items;
}

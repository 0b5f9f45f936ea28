import { drawKey, raffleTicket, type ListedRaffleEntry } from '@floodgate/contracts';
import type { OperationResponse } from '@floodgate/contracts/api';

import { mapAtOnce } from '@floodgate/platform/load';
import { codeOf } from '../buyers/http-client.js';
import { Purchases } from '../buyers/purchase.js';
import { Caller } from '../caller.js';
import { waitForOpening, type Staff } from '../make-sale.js';
import type { Press } from '../plan/attempt-rules.js';
import { number } from '../report/counts.js';
import type { Progress } from '../report/progress.js';
import type { StagedSale, Stage } from '../stage.js';
import type { SeenDraw } from '../verdict/evidence.js';

type Raffle = OperationResponse<'getRaffle'>;

interface Scene {
  stage: Stage;
  sale: StagedSale;
  staff: Staff;
  hasBeacon: boolean;
  /** The virtual buyers who have entered, by pseudonym. */
  entrants: Map<string, { press: Press; itemId: string; number: number | null }>;
}

const everyMs = 300;

/** Plays buyers who enter a raffle, and pay if they win. Resolves when all units are paid and the raffle is over. */
export async function playRaffle(setting: Omit<Scene, 'entrants'>, progress: Progress): Promise<SeenDraw> {
  const scene: Scene = { ...setting, entrants: new Map() };
  const { stage, sale, staff, entrants } = scene;
  const purchases = new Purchases(stage, sale);
  progress.entries = () => `entries ${number(entrants.size)}, winners ${number(stage.purchases.size)}`;
  progress.phase = 'before the opening';
  await waitForOpening(stage, sale);
  const { seedHash } = await raffleWhen(scene, () => true);
  progress.phase = 'buyers enter';
  await mapAtOnce(stage.plan.presses, 128, (press) => enter(scene, press));
  progress.phase = 'all buyers have entered; the list closes soon';
  const closed = await raffleWhen(scene, ({ digest, state }) => digest !== null || state === 'OVER');
  progress.phase = `the list is closed; ${scene.hasBeacon ? 'the draw waits for the beacon' : 'there is no beacon, so the seed decides'}`;
  if (!scene.hasBeacon && closed.roundDelaySeconds !== 0) await goAhead(scene);
  const drawn = await raffleWhen(scene, ({ state }) => state === 'DRAWN' || state === 'OVER');
  const { seed, digest, beacon, drawnAt, pages } = drawn;
  if (!seed || !digest || drawnAt === null) throw new Error('the raffle was not drawn');
  progress.phase = 'drawn; winners pay, and unpaid units go to the next numbers';
  const list = await readList(scene, pages ?? 0);
  const key = drawKey(seed, { digest, beacon });
  const ranked = list
    .map((entry) => ({ entry, ticket: raffleTicket(key, entry.pseudonym) }))
    .toSorted((one, other) => (one.ticket < other.ticket ? -1 : 1))
    .map(({ entry }, at) => ({ ...entry, number: at + 1 }));
  const queues = [...Map.groupBy(ranked, ({ itemId }) => itemId).values()];
  const closeWhenSold = async (): Promise<void> => {
    const isSold = ({ items }: Raffle): boolean => items.every(({ paid, units }) => paid === units);
    const { state } = await raffleWhen(scene, (raffle) => raffle.state === 'OVER' || isSold(raffle));
    if (state !== 'OVER') await staff.operator.move('closeSale', sale.id, 'ENDED');
  };
  await Promise.all([closeWhenSold(), ...queues.map((queue) => awaitTurns(scene, queue, purchases))]);
  await purchases.end();
  const promised = { seedHash, digest: closed.digest };
  return {
    promised,
    seed,
    round: beacon?.round ?? null,
    drawnAtMs: Date.parse(drawnAt),
    ranked,
    entrants,
  };
}

function raffleWhen({ stage, sale }: Scene, isReached: (raffle: Raffle) => boolean) {
  const read = () => new Caller(stage).call('getRaffle', { path: { saleId: sale.id } });
  return stage.pauses.poll(read, isReached, { everyMs });
}

async function enter({ stage, sale, entrants }: Scene, press: Press): Promise<void> {
  const dueAtMs = sale.opensAtMs + press.atMs;
  if (dueAtMs > Date.now()) await stage.pauses.sleep(dueAtMs - Date.now());
  const itemId = sale.items[press.items[0]!.item]!.id;
  const buyer = new Caller(stage, stage.as(press.buyer));
  const response = await buyer.request('enterRaffle', { path: { saleId: sale.id }, body: { itemId } });
  stage.tally.attempts++;
  stage.tally.recordLatency(Date.now() - dueAtMs);
  if (response.status === 200)
    return void entrants.set(String(response.body.pseudonym), { press, itemId, number: null });
  stage.tally.refuse(codeOf(response));
  const refusal = { word: codeOf(response), sentAtMs: response.sentAtMs, answeredAtMs: Date.now() };
  stage.attemptOf(press, sale).exchanges.push(refusal);
}

/**
 * An operator lets the draw go ahead, if the platform has a beacon that the scenario does not count on. That is refused
 * until the time of the round.
 */
async function goAhead({ stage, sale, staff }: Scene): Promise<void> {
  const input = { path: { id: sale.id }, body: { reason: 'This platform has no public beacon.' } };
  const request = () => staff.operator.request('drawRaffleWithoutBeacon', input);
  await stage.pauses.poll(request, ({ body }) => body.reason !== 'round-not-due', { everyMs });
}

async function readList({ stage, sale }: Scene, pages: number): Promise<ListedRaffleEntry[]> {
  const list: ListedRaffleEntry[] = [];
  for (let page = 1; page <= pages; page++) {
    const { entries } = await new Caller(stage).call('getRaffleList', {
      path: { saleId: sale.id, page: String(page) },
    });
    list.push(...entries.map(([pseudonym, itemId]) => ({ pseudonym, itemId })));
  }
  return list;
}

/**
 * Virtual buyers get no mails. Instead, the one who is next for an item looks at the own entry, until it has won or the raffle is over.
 * @param queue the entries for one item, by number
 */
async function awaitTurns(
  { stage, sale, entrants }: Scene,
  queue: ListedRaffleEntry[],
  purchases: Purchases,
): Promise<void> {
  for (const entrant of queue.flatMap(({ pseudonym }) => entrants.get(pseudonym) ?? [])) {
    const buyer = new Caller(stage, stage.as(entrant.press.buyer));
    const read = () => buyer.call('getRaffleEntry', { path: { saleId: sale.id } });
    const entry = await stage.pauses.poll(read, ({ state }) => state !== 'WAITING', { everyMs });
    entrant.number = entry.number;
    const rid = entry.reservationId;
    if (rid === null) return;
    const attempt = stage.attemptOf(entrant.press, sale);
    attempt.exchanges.push({ word: 'ACCEPTED', rid, sentAtMs: Date.now(), answeredAtMs: Date.now() });
    purchases.begin(attempt, rid);
  }
}

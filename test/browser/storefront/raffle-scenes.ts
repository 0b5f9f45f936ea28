import type { Raffle, RaffleEntry } from '@floodgate/client';
import type { Route } from 'playwright-core';
import { drawnRaffle, type DrawnRaffle } from '../../../libs/client/src/testing/raffle-sample.js';
import type { FakeGateway } from '../scene-tabs.js';
import { fake, refusalForPrice } from './fake.js';
import { shoeSale } from './product-scenes.js';
import { scene, type Scene } from './scenes.js';

export interface RaffleScene extends Scene, Omit<DrawnRaffle, 'entry'> {
  entry: RaffleEntry | null;
  /** Refuses entries. */
  refusal?: { code: string; [member: string]: unknown };
  /** The paths that the page has asked for. */
  asked: string[];
}

export const ownItem = 'S1-Ocean-42';
const day = 24 * 60;
export const inMinutes = (count: number): string => new Date(Date.now() + count * 60_000).toISOString();
const usual = drawnRaffle({ entries: 5_000, number: 812, itemId: ownItem, pageSize: 2_000 });

/** A raffle of the shoe in a state, and the buyer's entry in it. After the draw, no unit is free. */
export function raffleScene(state: Raffle['state'], entry: Partial<RaffleEntry> | null, drawn = usual): RaffleScene {
  const isClosed = state !== 'UPCOMING' && state !== 'OPEN';
  const isDrawn = isClosed && state !== 'CLOSED';
  const times = { opensIn: state === 'UPCOMING' ? 90 : -day, endsIn: state === 'OVER' ? -1 : 5 * day };
  const saleState = state === 'UPCOMING' ? 'ARMED' : state === 'OVER' ? 'ENDED' : 'OPEN';
  const made = shoeSale(scene({ ...times, state: saleState, isEmpty: isDrawn }));
  const entriesCloseAt = inMinutes(isClosed ? -2 : 2.2 * day);
  Object.assign(made.sale, { mode: 'lottery', entriesCloseAt, paymentWindowSeconds: 6 * 3_600 });
  const raffle: Raffle = { ...structuredClone(drawn.raffle), state, entriesCloseAt };
  if (!isDrawn) Object.assign(raffle, { drawnAt: null, seed: null, beacon: null });
  if (!isClosed) Object.assign(raffle, { closedAt: null, digest: null, round: null, pages: null });
  const own = entry && { ...drawn.entry, ...(isDrawn ? {} : undrawn), ...entry };
  return { ...made, raffle, entry: own, list: drawn.list, asked: [] };
}

const undrawn = { state: 'ENTERED', number: null, ahead: null } as const;

export function fakeRaffle(made: RaffleScene): FakeGateway {
  const others = fake(made);
  return {
    stored: others.stored,
    answer: (route) => {
      const { pathname } = new URL(route.request().url());
      made.asked.push(pathname);
      const [, part] = pathname.split('/v1/sales/S1/raffle');
      if (part === undefined) return others.answer(route);
      const body = part === '/entry' ? entryResponse(route, made) : publicResponse(part, made);
      return route.fulfill({
        status: 'code' in body ? 409 : 200,
        headers: { 'access-control-allow-origin': '*' },
        json: 'code' in body ? { ...body, type: 'urn:floodgate:problem' } : body,
      });
    },
  };
}

const publicResponse = (part: string, { raffle, list }: RaffleScene): object =>
  part === '' ? raffle : { entries: list[Number(part.split('/').at(-1)) - 1] };

function entryResponse(route: Route, made: RaffleScene): object {
  const method = route.request().method();
  if (method === 'GET') return made.entry ?? { code: 'NOT_FOUND' };
  const refusal = made.refusal ?? (method === 'PUT' && refusalForPrice(route, made));
  if (refusal) return refusal;
  if (method === 'PUT') made.entry = { ...usual.entry, ...undrawn, itemId: route.request().postDataJSON().itemId };
  else made.entry = made.entry && made.raffle.digest ? { ...made.entry, state: 'OUT', outReason: 'withdrawn' } : null;
  return made.entry ?? {};
}

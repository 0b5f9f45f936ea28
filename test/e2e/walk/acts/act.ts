import type { Order, Session } from '../records.js';
import { isOver } from '../records.js';
import type { Scene } from '../purchase.js';
import type { World } from '../world.js';

/** Something that the timeline can name: an order, a session, a product, a waitlist entry. */
export interface Subject {
  readonly name: string;
}

/** One thing that a person or a program can do. */
export interface Act<S extends Subject = Subject> {
  /** Who acts, and what they do. `%` stands for the subject. */
  readonly does: string;
  /** How often it is drawn, compared with other acts. */
  readonly weight: number;
  /** The operations that it sends, without those that only read. */
  readonly sends: readonly string[];
  /** When it is possible: the subjects that the records allow for it. */
  on(world: World): readonly S[];
  /** It is never played at the same moment as another act, because the records could not tell the result. */
  readonly isAlone?: true;
  /** The same, but only for some subjects. */
  isAloneWith?(subject: S): boolean;
  /** Sends the requests, and writes the result into the records. `die` (0 to 59) decides details. Returns words for the timeline. */
  play(scene: Scene, subject: S, die: number): Promise<string>;
}

/** Infers the subject of a row. */
export const act = <S extends Subject>(row: Act<S>): Act => row;

/** Also the orders of erased buyers, which staff can still refund. */
export const allOrders =
  (fits: (order: Order, world: World) => boolean) =>
  (world: World): Order[] =>
    world.records.orders.filter((order) => fits(order, world));

export const orders = (fits: (order: Order, world: World) => boolean) =>
  allOrders((order, world) => !order.isErased && fits(order, world));

export const runningSessions = ({ records }: World): Session[] =>
  records.sessions.filter((session) => !isOver(session));
export const openSessions = (world: World): Session[] =>
  runningSessions(world).filter(({ opensAtMs }) => opensAtMs < Date.now());

export const pick = <T>(values: readonly T[], die: number): T => values[die % values.length]!;

import type { Page, Refusal, Result, Schemas } from '@floodgate/client';
import type { QueryOf } from '@floodgate/contracts/api';
import type { Call } from '../frame/api.js';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';

type Sale = Schemas['SaleSummary'];
type Order = Schemas['OrderDocument'];
type Check = Schemas['Preflight']['rows'][number];

/** How many of something there are. `isMore`: at least so many. */
interface Count {
  count: number;
  isMore: boolean;
}

/** Something that waits for somebody. */
export type Task =
  | { kind: 'rejected' | 'to-approve' | 'ended'; sale: Sale }
  | { kind: 'not-ready'; sale: Sale; checks: Check[] }
  | ({
      kind: 'to-ship' | 'buyer-withdrawals' | 'refunds-late' | 'dead-letters' | 'stuck-orders';
      since: string | null;
    } & Count);

export interface Work {
  tasks: Task[];
  /** The sale that opens next. */
  next: Sale | null;
  /** Why a part of the work is unknown. */
  fault: Refusal | null;
}

/** The next openings whose checks are read. */
const checkedMax = 5;
/** A refund takes seconds, unless its provider does not answer. */
const refundLateMs = 3_600_000;
const endedMax = 5;
const limit = 100;

/** Reads what waits for a person. What cannot be read is left out, and `fault` says why. */
export async function readWork(call: Call, me: Me, nowMs = Date.now()): Promise<Work> {
  let fault: Refusal | null = null;
  const list = async <Row>(request: Promise<Result<Page<Row>>>): Promise<Page<Row>> => {
    const answer = await request;
    if (answer.ok) return answer.value;
    fault ??= answer;
    return { items: [], nextCursor: null };
  };
  const isOwn = (sale: { merchantId: string }): boolean => may(me, 'updateSale', sale);
  /** Only a merchant has these tasks, and only for their own orders. With another role, the list has those of all merchants. */
  const ownOrders = async (query: QueryOf<'listSoldOrders'>): Promise<Page<Order>> => {
    const page = await list(call('listSoldOrders', { query: { ...query, limit } }));
    return { ...page, items: page.items.filter(({ sale }) => isOwn(sale)) };
  };
  const none = Promise.resolve({ items: [], nextCursor: null });
  const [sales, toShip, refunding, withdrawn, letters, sagas] = await Promise.all([
    list(call('listAdminSales', { query: { brief: true, limit } })),
    may(me, 'updateSale') ? ownOrders({ state: 'PAID', delivery: 'open' }) : none,
    may(me, 'updateSale') ? ownOrders({ state: 'REFUNDING' }) : none,
    may(me, 'updateSale') ? ownOrders({ buyerWithdrawal: 'open' }) : none,
    may(me, 'listDeadLetters') ? list(call('listDeadLetters', { query: { state: 'waiting', limit } })) : none,
    may(me, 'listSagas') ? list(call('listSagas', { query: { limit } })) : none,
  ]);
  const byOpening = sales.items.toSorted((one, other) => Date.parse(one.opensAt) - Date.parse(other.opensAt));
  const inState = (...states: Sale['state'][]): Sale[] => byOpening.filter(({ state }) => states.includes(state));
  const upcoming = inState('APPROVED', 'ARMED').filter(({ opensAt }) => Date.parse(opensAt) > nowMs);
  const late = refunding.items.flatMap(({ refunds }) =>
    refunds.filter(({ madeAt, createdAt }) => madeAt === null && nowMs - Date.parse(createdAt) > refundLateMs),
  );
  const tasks: Task[] = [
    ...counted('dead-letters', letters, []),
    ...counted(
      'stuck-orders',
      sagas,
      sagas.items.map(({ since }) => since),
    ),
    ...counted(
      'refunds-late',
      { items: late, nextCursor: refunding.nextCursor },
      late.map(({ createdAt }) => createdAt),
    ),
    ...withdrawalsIn(withdrawn),
    ...(may(me, 'approveSale') ? inState('SUBMITTED').map((sale): Task => ({ kind: 'to-approve', sale })) : []),
    ...inState('REJECTED')
      .filter(isOwn)
      .map((sale): Task => ({ kind: 'rejected', sale })),
    ...(await notReady(call, upcoming.filter((sale) => may(me, 'closeSale') || isOwn(sale)).slice(0, checkedMax))),
    ...counted(
      'to-ship',
      toShip,
      toShip.items.map(({ paidAt }) => paidAt ?? ''),
    ),
    ...(may(me, 'auditSale')
      ? inState('ENDED')
          .slice(-endedMax)
          .toReversed()
          .map((sale): Task => ({ kind: 'ended', sale }))
      : []),
  ];
  return { tasks, next: upcoming[0] ?? null, fault };
}

/** During an update, an older service ignores the filter, and lists all orders. */
function withdrawalsIn({ items, nextCursor }: Page<Order>): Task[] {
  const times = items.flatMap(
    ({ buyerWithdrawals }) => buyerWithdrawals?.find(({ state }) => state === 'open')?.declaredAt ?? [],
  );
  return counted('buyer-withdrawals', { items: times, nextCursor }, times);
}

/** One task for all rows of a list, with the oldest of their times. */
function counted(
  kind: Extract<Task, Count>['kind'],
  { items, nextCursor }: Page<unknown>,
  times: readonly string[],
): Task[] {
  const since = times.filter(Boolean).toSorted()[0] ?? null;
  return items.length > 0 ? [{ kind, count: items.length, isMore: nextCursor !== null, since }] : [];
}

/** Sales that open soon, and lack something, such as codes. */
async function notReady(call: Call, sales: readonly Sale[]): Promise<Task[]> {
  const checked = await Promise.all(
    sales.map(async (sale): Promise<Task | null> => {
      const answer = await call('getPreflight', { path: { id: sale.id } });
      const checks = answer.ok ? answer.value.rows.filter(({ ok }) => !ok) : [];
      return checks.length > 0 ? { kind: 'not-ready', sale, checks } : null;
    }),
  );
  return checked.filter((task) => task !== null);
}

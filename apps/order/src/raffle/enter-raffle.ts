import {
  accept,
  entrantPseudonym,
  entrantSalt,
  pseudonymOf,
  raffleEntriesMax,
  raffleEntryKey,
  refuse,
  refuseInRaffle,
  type ResponseOf,
  type RequestOf,
  type Refusal,
} from '@floodgate/contracts';
import { Batchers, Database, isoTime, numbers, Outbox, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleTurns } from '../purchase/gate/sale-turns.js';
import { readPricedItems, refusalForTotal } from '../stock/offer/present-prices.js';
import { PurchaseLimits } from '../purchase/steps/purchase-limits.js';
import { countRaffleEntries, findRaffleEntries, type RaffleEntryRow } from './raffle-entries-sql.js';
import { lockRaffle, readRaffle, refuseMissing, takesNoEntries, type Raffle } from './raffle-row.js';
import { raffleEntryView } from './raffle-views.js';

type Request = RequestOf<'enter-raffle'>;
type Result = ResponseOf<'enter-raffle'>;
type WrittenEntry = RaffleEntryRow & Pick<Request, 'ipHash' | 'mailDomain' | 'network' | 'maxTotal'>;

/**
 * Takes entries. They are written under the raffle's lock, as the closing is, so each is either in the list or refused. Many entries
 * share one transaction, so that this lock does not limit their rate.
 */
@Injectable()
export class EnterRaffle {
  private readonly batchers = new Batchers<[saleId: string], Request, Result>(
    ([saleId], requests) => this.enterInSale(saleId, requests),
    {
      sizeMax: 500,
      batchesInFlightMax: 2,
      gathers: true,
    },
  );

  constructor(
    private readonly database: Database,
    private readonly turns: SaleTurns,
    private readonly outbox: Outbox,
  ) {}

  enter(request: Request): Promise<Result> {
    return this.batchers.request([request.saleId], request);
  }

  private async enterInSale(saleId: string, requests: readonly Request[]): Promise<Result[]> {
    // Late entries must not wait for the lock, because the draw holds it for seconds.
    const seen = await readRaffle(this.database, saleId);
    const early = seen ? refusalByTime(seen) : await refuseMissing(this.database, saleId);
    if (early) return requests.map(() => early);
    return this.turns.transaction(saleId, async (tx) => {
      const raffle = (await lockRaffle(tx, saleId))!;
      const refusal = refusalByTime(raffle);
      return refusal ? requests.map(() => refusal) : write(tx, raffle, requests, this.outbox);
    });
  }
}

function refusalByTime(raffle: Raffle): Refusal | null {
  if (raffle.isOver) return refuse('SALE_ENDED', 'sale-ended');
  if (takesNoEntries(raffle)) return refuseInRaffle('entries-closed');
  if (raffle.nowMs >= raffle.opensAtMs) return null;
  return refuse('SALE_NOT_OPEN', 'sale-not-open', { opensAt: isoTime(raffle.opensAtMs) });
}

/** Decides the requests in their order. A changed entry keeps its address, so a change never breaks a limit. */
async function write(tx: Transaction, raffle: Raffle, requests: readonly Request[], outbox: Outbox): Promise<Result[]> {
  const { saleId, perIp, personRule } = raffle;
  const wanted = requests.map(({ accountId }) => ({ saleId, accountId }));
  const known = new Map(
    (await findRaffleEntries(tx, wanted)).flatMap((entry) => (entry ? [[entry.mailbox, entry]] : [])),
  );
  const items = await readPricedItems(
    tx,
    saleId,
    requests.map(({ itemId }) => itemId),
  );
  const ofAddress = perIp === null ? new Map<string, number>() : await entriesByAddress(tx, saleId, requests);
  // A person has one entry for one unit, so only an address can exceed its limit.
  const limits = new PurchaseLimits(
    { personRule, perIp, perSale: null, ofItem: () => undefined },
    { ofAddress: (ipHash) => ofAddress.get(ipHash) ?? 0 },
  );
  const written = new Map<string, WrittenEntry>();
  const counts: [itemId: string, entries: number][] = [];
  let total = raffle.entries;
  const results = requests.map(({ accountId, mailDomain, network, ipHash, itemId, maxTotal }): Result => {
    if (!items.has(itemId)) return refuse('ITEM_NOT_FOUND', 'item-not-in-sale', { itemId });
    const mailbox = raffleEntryKey(raffle, accountId);
    const before = written.get(mailbox) ?? known.get(mailbox);
    if (before?.accountId === accountId && before.itemId === itemId) return accept(raffleEntryView(before));
    if (items.get(itemId)!.isPulled) return refuse('ITEM_NOT_FOUND', 'item-pulled', { itemId });
    if (items.get(itemId)!.units === 0) return refuse('ITEM_NOT_FOUND', 'item-without-units', { itemId });
    const tooExpensive = refusalForTotal(items, [{ itemId, quantity: 1 }], maxTotal, raffle.nowMs);
    if (tooExpensive) return tooExpensive;
    if (before) counts.push([before.itemId, -1]);
    else {
      const request = { accountId, ipHash, items: [{ itemId, quantity: 1 }] };
      const broken = limits.brokenBy(request);
      if (broken) return limitReached(broken.limit, 'ip');
      if (total >= raffleEntriesMax) return limitReached(raffleEntriesMax, 'sale');
      limits.count(request);
      total++;
    }
    counts.push([itemId, 1]);
    const entry = newEntry(raffle, mailbox, accountId, itemId);
    written.set(mailbox, { ...entry, ipHash: written.get(mailbox)?.ipHash ?? ipHash, mailDomain, network, maxTotal });
    return accept(raffleEntryView(entry));
  });
  if (written.size > 0) {
    await store(tx, raffle, [...written.values()]);
    await countRaffleEntries(tx, saleId, counts);
    const accountIds = [...written.values()].map(({ accountId }) => accountId);
    await outbox.add(tx, 'raffle.entered', [{ saleId, atMs: raffle.nowMs, accountIds }]);
  }
  return results;
}

const pseudonymIn = ({ saleId, ridSecret, terms }: Raffle, mailbox: string, accountId: string): string =>
  terms ? entrantPseudonym(saleId, entrantSalt(ridSecret, mailbox), accountId) : pseudonymOf(ridSecret, accountId);

const newEntry = (raffle: Raffle, mailbox: string, accountId: string, itemId: string): RaffleEntryRow => ({
  saleId: raffle.saleId,
  mailbox,
  accountId,
  itemId,
  draw: raffle,
  pseudonym: pseudonymIn(raffle, mailbox, accountId),
  enteredAt: new Date(raffle.nowMs),
  number: null,
  ahead: null,
  rid: null,
  order: null,
  outReason: null,
  isOver: false,
});

const limitReached = (limit: number, scope: 'sale' | 'ip'): Refusal =>
  refuse('LIMIT_REACHED', scope === 'ip' ? 'raffle-ip-limit-reached' : 'raffle-full', { limit, scope });

async function entriesByAddress(
  tx: Transaction,
  saleId: string,
  requests: readonly Request[],
): Promise<Map<string, number>> {
  // The sale's id comes from the subquery: with a constant, Postgres reads all entries of a new sale.
  const rows = await tx.query<{ ipHash: string; entries: number }>(
    `SELECT w.ip_hash AS "ipHash", (SELECT count(*) FROM raffle_entry e
         WHERE e.ip_hash = w.ip_hash AND e.sale_id = w.sale_id AND e.ip_hash <> '' AND e.number IS NULL) AS entries
     FROM (SELECT $1::text AS sale_id, unnest($2::text[]) AS ip_hash OFFSET 0) AS w`,
    [saleId, texts([...new Set(requests.map(({ ipHash }) => ipHash))])],
  );
  return new Map(rows.map(({ ipHash, entries }) => [ipHash, entries]));
}

async function store(tx: Transaction, { saleId, nowMs }: Raffle, entries: readonly WrittenEntry[]): Promise<void> {
  const columns = (['pseudonym', 'accountId', 'mailbox', 'ipHash', 'itemId', 'mailDomain', 'network'] as const).map(
    (name) => texts(entries.map((entry) => entry[name] ?? '')),
  );
  await tx.query({
    name: 'raffle-enter',
    text: `INSERT INTO raffle_entry (sale_id, entered_at, pseudonym, account_id, mailbox, ip_hash, item_id, max_total,
        max_total_item_id, mail_domain, network)
      SELECT $1, $2, n.pseudonym, n.account_id, n.mailbox, n.ip_hash, n.item_id, nullif(n.max_total, -1),
        CASE WHEN n.max_total >= 0 THEN n.item_id END, nullif(n.mail_domain, ''), nullif(n.network, '')
      FROM unnest($3::text[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[], $9::text[], $10::bigint[])
        AS n (pseudonym, account_id, mailbox, ip_hash, item_id, mail_domain, network, max_total)
      ON CONFLICT (mailbox, sale_id) DO UPDATE
        SET pseudonym = excluded.pseudonym, account_id = excluded.account_id, item_id = excluded.item_id, entered_at = excluded.entered_at,
          max_total = excluded.max_total, max_total_item_id = excluded.max_total_item_id`,
    values: [saleId, new Date(nowMs), ...columns, numbers(entries.map(({ maxTotal }) => maxTotal ?? -1))],
  });
}

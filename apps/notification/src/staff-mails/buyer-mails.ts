import { saleOfReservation, type View } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { kindName } from '../channels/mail-metrics.js';
import { OutageStore, type MailStream } from '../channels/smtp/outage.store.js';
import { MailHistoryStore, type MailRecord } from './mail-history.store.js';
import { BuyerMailbox } from './buyer-mailbox.js';
import { SaleMailStore, type SaleMail } from './sale-mail.store.js';
import type { BuyerInSale } from '../channels/contact-sql.js';

type Mail = View.Schema<'BuyerMail'>;
type Mails = View.Schema<'BuyerMails'>;

const states = { pending: 'waiting', delivered: 'sent', superseded: 'skipped', 'given-up': 'failed' } as const;

/** A buyer's mails as staff see them. */
@Injectable()
export class BuyerMails {
  constructor(
    private readonly history: MailHistoryStore,
    private readonly saleMails: SaleMailStore,
    private readonly mailbox: BuyerMailbox,
    private readonly outages: OutageStore,
  ) {}

  async aboutOrder(rid: string, accountId: string): Promise<Mails> {
    const records = await this.history.ofOrders([rid]);
    return this.viewOf(records.map(orderMailOf), { saleId: saleOfReservation(rid), accountId }, 'transactional');
  }

  async aboutSales(accountId: string, saleIds?: readonly string[]): Promise<Mails> {
    const records = await this.saleMails.ofAccount(accountId, saleIds);
    const saleId = records[0]?.saleId ?? saleIds?.[0] ?? null;
    return this.viewOf(records.map(saleMailOf), { saleId, accountId }, 'bulk');
  }

  private async viewOf(mails: Mail[], buyer: BuyerInSale, stream: MailStream): Promise<Mails> {
    const outages = await this.outages.current();
    // The transactional server also sends the login codes, of which support has no other sign.
    const outage =
      outages.find((one) => one.stream === 'transactional') ?? outages.find((one) => one.stream === stream);
    // During an outage, most mails are not tried at all, so they have no failure of their own.
    const waitsForServer = ({ state, problem }: Mail): boolean =>
      stream === 'transactional' && state === 'waiting' && problem === undefined;
    return {
      items: mails.map((mail) =>
        outage && waitsForServer(mail) ? { ...mail, problem: 'outage', error: outage.lastError } : mail,
      ),
      ...(await this.mailbox.of(buyer)),
      ...(outage && { serverDownSince: isoTime(outage.sinceMs) }),
    };
  }
}

function orderMailOf(record: MailRecord): Mail {
  const { rid, kind, subject, deliveredAtMs, resends } = record;
  const problem = record.state === 'pending' && record.isBehind ? 'earlier-mail' : record.problem;
  return {
    id: kind,
    kind: kindName(kind),
    saleId: saleOfReservation(rid)!,
    ...(subject !== null && { subject }),
    state: states[record.state],
    ...(problem !== null && { problem }),
    ...errorOf(record),
    createdAt: isoTime(record.createdAtMs),
    ...(deliveredAtMs !== null && { sentAt: isoTime(deliveredAtMs) }),
    ...(resends > 0 && { timesSentAgain: resends }),
    canSendAgain: record.obstacle === null,
  };
}

const saleMailOf = ({ kind, saleId, saleTitle, state, problem, lastError, sentAtMs }: SaleMail): Mail => ({
  kind,
  saleId,
  ...(saleTitle !== null && { saleTitle }),
  state,
  ...(problem !== null && { problem }),
  ...errorOf({ problem, lastError }),
  ...(sentAtMs !== null && { sentAt: isoTime(sentAtMs) }),
  canSendAgain: false,
});

/** The words of an internal error may name the platform's hosts, so only the log has them. */
function errorOf({ problem, lastError }: Pick<SaleMail, 'problem' | 'lastError'>): Pick<Mail, 'error'> {
  return lastError !== null && problem !== 'error' ? { error: lastError } : {};
}

import { hash } from 'node:crypto';
import { RequestClient, unlessSilent } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { BulkMail } from '../channels/bulk-sender.js';
import { ChannelAwayError, MessageRefusedError } from '../channels/channel.js';
import { ReminderMailer } from '../remind/reminder.mailer.js';
import { SaleStore } from '../sale/sale.store.js';
import { RaffleMailQueue, type ClaimedResult } from './raffle-mail.queue.js';
import { raffleLetterOf } from './raffle.letter.js';

/** About a day of attempts. */
const attemptsMax = 300;

/** Writes and sends the mails to entrants who have not won. They go the way of reminders. */
@Injectable()
export class RaffleMailer {
  constructor(
    private readonly queue: RaffleMailQueue,
    private readonly mailer: ReminderMailer,
    private readonly sales: SaleStore,
    private readonly client: RequestClient,
  ) {}

  async claim(): Promise<BulkMail | undefined> {
    const result = await this.queue.claim();
    if (!result) return undefined;
    return {
      saleId: result.saleId,
      kind: result.kind,
      attempts: result.attempts,
      send: (until) => this.send(result, until),
      retryLater: (waitSeconds) => this.queue.retryLater(result, waitSeconds),
      giveUp: () => this.queue.finish(result, 'failed'),
    };
  }

  /** A mail may have waited for hours. So the order service is asked whether the entry has won meanwhile, is out, or was erased. */
  private async send(result: ClaimedResult, until: AbortSignal): Promise<void> {
    const { saleId, accountId, kind, entries } = result;
    const answer = await unlessSilent(this.client.ask('get-raffle-entry', { saleId, accountId }));
    if (answer?.ok === false && (answer.code === 'NOT_FOUND' || answer.code === 'SALE_NOT_FOUND'))
      return this.queue.remove(result);
    if (!answer?.ok) throw new ChannelAwayError(`the entries of the raffle ${saleId} are not known`);
    const { state, itemId, number, ahead } = answer.value.entry;
    const isTrue = kind === 'not-drawn' ? state === 'WAITING' : state !== 'WON' && state !== 'OUT';
    if (!isTrue) return this.queue.finish(result, 'skipped');
    if (result.attempts > attemptsMax) throw new MessageRefusedError('it has failed for a day');
    const sale = (await this.sales.find([saleId])).get(saleId);
    if (!sale) throw new Error(`the sale ${saleId} is not known yet`);
    // Each attempt has the same id, so that mailboxes can recognise a repeated mail.
    const id = `${saleId}.${hash('sha256', `${saleId} ${accountId}`, 'hex').slice(0, 32)}.${kind}`;
    const news = { kind, itemId, number, entries, ahead };
    await this.mailer.sendLetter(result, id, (reader, link) => raffleLetterOf(news, sale, reader, link), until);
    await this.queue.finish(result, 'sent');
  }
}

import { Controller } from '@nestjs/common';
import {
  accept,
  isRehearsal,
  refuseReminder,
  reminderLeavesByMs,
  type Refusal,
  type RequestOf,
  type SaleDocument,
} from '@floodgate/contracts';
import { cachedFor } from '../http/caching.js';
import { Sales } from '../sale-cache/sales.js';
import { Eligibility } from '../admission/eligibility.js';
import { refusalAt } from '../admission/gates.js';
import { MailAddresses } from '../identity/mail-addresses.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { isRefusal, Services } from '../services.js';

/** Each visitor of an upcoming sale asks for the offer, so the notification service's response is reused for this long. */
const offerReusedMs = 60_000;

/** Reminds buyers before a sale opens. A request never names the address: it comes from the login. */
@Controller()
export class ReminderController {
  private offer: { isAvailable: Promise<boolean>; untilMs: number } | undefined;

  constructor(
    private readonly sales: Sales,
    private readonly eligibility: Eligibility,
    private readonly addresses: MailAddresses,
    private readonly services: Services,
  ) {}

  @Operation('getReminderOffer')
  async getReminderOffer({ path }: Call<'getReminderOffer'>): Promise<OperationResult> {
    const document = await this.sales.catalogue.find(path.saleId);
    if (isRefusal(document)) return document;
    const mayBeSet = this.refusalOf(document) === null;
    const available = mayBeSet && (Boolean(document.shop?.notifiesWinners) || (await this.sendsEmails()));
    return { ...accept({ available }), headers: cachedFor(30) };
  }

  @Operation('getReminder')
  async getReminder({ path, actor: { accountId } }: Call<'getReminder'>): Promise<OperationResult> {
    const document = await this.sales.catalogue.find(path.saleId);
    return isRefusal(document) ? document : this.services.request('get-reminder', this.buyerIn(document, accountId));
  }

  @Operation('setReminder')
  async setReminder({ path, actor: { accountId } }: Call<'setReminder'>): Promise<OperationResult> {
    const document = await this.sales.catalogue.find(path.saleId);
    if (isRefusal(document)) return document;
    const refusal = this.refusalOf(document) ?? (await this.eligibility.ready(document, accountId));
    if (refusal) return refusal;
    // Whoever may queue can be reminded. What a buyer has in other sessions can change until the opening.
    const eligible = this.eligibility.check('queue', document, accountId);
    if (eligible && eligible !== 'other-session') return refusalAt(eligible);
    return this.services.request('set-reminder', this.buyerIn(document, accountId));
  }

  @Operation('getSaleReminders')
  async getSaleReminders({ path, actor }: Call<'getSaleReminders'>): Promise<OperationResult> {
    const sale = await this.services.request('get-sale', {
      actor,
      saleId: path.id,
      nowMs: this.sales.clock.nowOrLocalMs(),
    });
    if (!sale.ok) return sale;
    const counts = await this.services.request('count-reminders', { saleId: path.id });
    const shopNotifies = this.sales.catalogue.get(path.id)?.shop?.notifiesWinners;
    return counts.ok && shopNotifies ? accept({ ...counts.value, available: true }) : counts;
  }

  private buyerIn({ saleId, shop }: SaleDocument, accountId: string): RequestOf<'set-reminder'> {
    return { saleId, ...this.addresses.of(saleId, accountId), shopNotifies: Boolean(shop?.notifiesWinners) };
  }

  private refusalOf({ saleId, state, opensAtMs }: SaleDocument): Refusal | null {
    if (isRehearsal(saleId)) return refuseReminder('rehearsal');
    const isInTime = opensAtMs - this.sales.clock.nowOrLocalMs() > reminderLeavesByMs;
    return isInTime && (state === 'APPROVED' || state === 'ARMED') ? null : refuseReminder('too-late');
  }

  /** False also while the notification service does not answer. */
  private sendsEmails(): Promise<boolean> {
    if (!this.offer || performance.now() >= this.offer.untilMs) {
      const isAvailable = this.services
        .request('offers-reminders', {})
        .then((offer) => !isRefusal(offer) && offer.available);
      this.offer = { isAvailable, untilMs: performance.now() + offerReusedMs };
    }
    return this.offer.isAvailable;
  }
}

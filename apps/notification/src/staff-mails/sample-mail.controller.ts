import { buyerLanguages } from '@floodgate/client';
import {
  accept,
  anyMailAddress,
  because,
  hasRight,
  merchantOf,
  parseTypedMailAddress,
  refuse,
  refuseField,
  type Actor,
  type ResponseOf,
  type RequestOf,
  type Outcome,
} from '@floodgate/contracts';
import { Answers, errorText, RequestClient, unlessSilent } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { DeliveryError } from '../channels/delivery-error.js';
import { countMail } from '../channels/mail-metrics.js';
import { Mailer } from '../channels/mailer.js';
import type { ComposedMail } from '../compose/compose-mail.js';
import { bulkKinds, sampleKinds } from '../samples/sample-mails.js';
import { sampleMail, type SampleRequest } from '../samples/sample-mail.js';
import { Settings } from '../settings.js';
import { TestMailStore } from './test-mail.store.js';

type Wanted = RequestOf<'previewMail'>['query'] & { actor: Actor };

/** Two questions to promotion, and the wait for the mail server, fit into the gateway's time-outs. */
const options = { timeoutMs: 2_000 };
const sendMs = 15_000;

/** Shows staff each kind of mail with an invented order, and sends it as a test. */
@Controller()
export class SampleMailController {
  constructor(
    private readonly client: RequestClient,
    private readonly mailer: Mailer,
    private readonly tests: TestMailStore,
    private readonly settings: Settings,
  ) {}

  @Answers('previewMail')
  async preview({ actor, query }: RequestOf<'previewMail'>): Promise<ResponseOf<'previewMail'>> {
    const mail = await this.write({ ...query, actor }, false);
    if (!mail.ok) return mail;
    const { senderName, ...content } = mail.value;
    const { shopName, senderAddress } = this.settings;
    return accept({ from: { name: senderName ?? shopName, address: senderAddress }, ...content });
  }

  @Answers('sendTestMail')
  async test({ actor, body }: RequestOf<'sendTestMail'>): Promise<ResponseOf<'sendTestMail'>> {
    const { kind } = body;
    const to = parseTypedMailAddress(body.to, anyMailAddress);
    if (to === null) return refuseField('/to', 'test-address-malformed');
    const mail = await this.write({ ...body, actor }, true);
    if (!mail.ok) return mail;
    const refusal = await this.tests.admit(actor, to, kind);
    if (refusal) return refusal;
    if (!this.mailer.configured)
      return accept({ isSent: false, problem: 'no-server', error: 'no mail server is configured (SMTP_URL)' });
    try {
      const priority = bulkKinds.has(kind) ? 'bulk' : 'order';
      await this.mailer.send({ ...mail.value, to, priority, isTest: true, until: AbortSignal.timeout(sendMs) });
      countMail('test', 'sent');
      return accept({ isSent: true });
    } catch (error) {
      if (!(error instanceof DeliveryError)) throw error;
      countMail('test', error.problem);
      // The server's own words may name its host or our account.
      const shown = hasRight(actor, 'operate') ? (error.cause ?? error) : error;
      return accept({ isSent: false, problem: error.problem, error: errorText(shown) });
    }
  }

  private async write(wanted: Wanted, isTest: boolean): Promise<Outcome<ComposedMail>> {
    const at = isTest ? '' : '/query';
    const kind = sampleKinds.find((known) => known === wanted.kind);
    if (!kind) return refuseField(`${at}/kind`, because('mail-kind-unknown', { kinds: sampleKinds }));
    const { reader } = this.settings;
    const language = wanted.language ?? reader.language;
    if (!buyerLanguages().some((known) => known === language))
      return refuseField(`${at}/language`, because('mail-language-unknown', { languages: buyerLanguages() }));
    const found = await unlessSilent(this.shopAndSale(wanted));
    if (!found) return refuse('UNAVAILABLE', 'promotion-service-unavailable');
    if (!found.ok) return found;
    return accept(sampleMail(kind, { ...found.value, reader: { ...reader, language }, isTest }, this.settings));
  }

  /** Promotion decides whether the actor may see the sale. */
  private async shopAndSale({ actor, saleId }: Wanted): Promise<Outcome<Pick<SampleRequest, 'shop' | 'sale'>>> {
    const found =
      saleId === undefined
        ? null
        : await this.client.request('get-sale', { actor, saleId, nowMs: Date.now() }, options);
    if (found && !found.ok) return found;
    const sale = found?.value ?? null;
    const merchantId = sale?.merchantId ?? (hasRight(actor, 'sell') ? merchantOf(actor) : null);
    const { shop } = await this.client.request('find-shop', { merchantId }, options);
    return accept({ shop, sale });
  }
}

import { accept, because, refuse, worstResult, type ResponseOf, type RequestOf, type View } from '@floodgate/contracts';
import { Answers, Database, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { PaymentProviders } from '../provider/payment-providers.js';
import { ProviderCheckStore } from './provider-check.store.js';

/** Tries the credentials of a payment provider, so that a missing product or a wrong key is found before the first buyer pays. */
@Controller()
export class ProviderCheckController {
  constructor(
    private readonly database: Database,
    private readonly providers: PaymentProviders,
    private readonly checks: ProviderCheckStore,
    private readonly acts: AdminActs,
  ) {}

  @Answers('checkPaymentProvider')
  async check({
    actor,
    path: { provider: name },
  }: RequestOf<'checkPaymentProvider'>): Promise<ResponseOf<'checkPaymentProvider'>> {
    const { choices } = this.providers;
    if (!choices.includes(name))
      return refuse('NOT_FOUND', because('provider-not-set-up', { providers: choices.join(', ') || 'none' }));
    const provider = this.providers.of({ provider: name });
    const findings = await provider.check();
    const result = worstResult(findings);
    const check: View.ProviderCheckView = { provider: name, result, checkedAt: isoTime(Date.now()), findings };
    await this.database.transaction(async (tx) => {
      await this.checks.save(tx, provider, check);
      await this.acts.note(tx, {
        accountId: actor.accountId,
        action: 'check-provider',
        subject: name,
        after: { result },
      });
    });
    return accept(check);
  }
}

import { Controller } from '@nestjs/common';
import { accept, refuse } from '@floodgate/contracts';
import { Consume, type Delivery } from '@floodgate/platform';
import { platformAccount } from '../../audit-log/audit-log.store.js';
import { PreflightFacts } from '../preflight/preflight-facts.js';
import { armError } from '../preflight/preflight.js';
import { SaleStore } from '../sale.store.js';

/** Stores the result of arming a sale. Repeated and late messages change nothing, because only an approved sale can become armed. */
@Controller()
export class ArmConsumer {
  constructor(
    private readonly sales: SaleStore,
    private readonly facts: PreflightFacts,
  ) {}

  @Consume('promotion.note-armed')
  async note(deliveries: Delivery<'sale.armed' | 'sale.arm-failed'>[]): Promise<void> {
    for (const { name, body } of deliveries) {
      if (name === 'sale.armed') await this.noteArmed(body.saleId);
      else await this.sales.noteArmError(body.saleId, body.error);
    }
  }

  private async noteArmed(saleId: string): Promise<void> {
    const found = await this.sales.find(saleId);
    if (found?.state !== 'APPROVED') return;
    const facts = await this.facts.gather(found, 'loaded');
    const error = armError(found, facts, facts.clocks.postgres?.atMs ?? found.opensAtMs, 'loaded');
    // The job `arm-sales` requests the arming again, and the next result is checked in the same way.
    if (error) return this.sales.noteArmError(saleId, error);
    const change = { accountId: platformAccount, action: 'arm' };
    // Only the stored state decides, not this process's clock. If that clock were fast, the sale could seem to have ended, and would never
    // be armed.
    await this.sales.change(saleId, change, ({ state }) =>
      state === 'APPROVED'
        ? accept({ state: 'ARMED', armError: null })
        : refuse('INVALID_TRANSITION', 'arming-not-awaited', { state }),
    );
  }
}

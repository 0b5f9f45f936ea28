import { holderOf, packItems, stockAccount, type ResponseOf, type RequestOf, type Attempt } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { RedisClock } from '../fence/redis-clock.js';
import type { ReserveAttempt } from '../stock/stock.store.js';
import { unlessAway } from '../unless-away.js';
import { QueueEnforcer } from './queue-enforcer.js';
import { QueueReserver } from './queue-reserver.js';

/** Redis ignores a batch of grants after this time. The deadline is set here, because the order service does not know Redis's clock. */
const grantsWithinMs = 1_000;

/** Receives all requests that take units out of a sale: from buyers, from its queue, and from operators. */
@Controller()
export class ReserveController {
  private readonly respond = unlessAway('enforce-queue', 'waiting-line-unavailable');

  constructor(
    private readonly reserver: QueueReserver,
    private readonly enforcer: QueueEnforcer,
    private readonly clock: RedisClock,
  ) {}

  /** Handles buyers' attempts. A gateway sends several of them in one request. Most load of a sale is here, so this code must be fast. */
  @Answers('reserve')
  async reserve(request: RequestOf<'reserve'>): Promise<ResponseOf<'reserve'>> {
    return { results: await this.reserver.reserve({ ...request, attempts: request.attempts.map(ofHolder) }) };
  }

  /** Unlike a buyer, the dispatcher is told why a grant got no units. It decides whether to send it again. */
  @Answers('reserve-granted')
  async reserveGranted({ grants, ...batch }: RequestOf<'reserve-granted'>): Promise<ResponseOf<'reserve-granted'>> {
    const attempts = grants.map((grant): ReserveAttempt => ({
      ...grant,
      accountId: holderOf(grant.accountId),
      items: packItems(grant.items),
      gate: 'granted',
    }));
    return {
      results: await this.reserver.reserve({ ...batch, deadlineAtMs: this.clock.now() + grantsWithinMs, attempts }),
    };
  }

  @Answers('enforce-queue')
  enforceQueue({ saleId, lanes }: RequestOf<'enforce-queue'>): Promise<ResponseOf<'enforce-queue'>> {
    return this.respond(async () => ({ isDrained: await this.enforcer.enforce(saleId, lanes) }));
  }

  /**
   * Takes free units out of the sale for an operator. They are reserved as for a buyer, so no buyer loses promised units. The result is
   * `reserved` or `replayed` only after the broker has confirmed the message. If the request is repeated with the same `rid`, the units are
   * taken only once.
   */
  @Answers('hold-take-back')
  async holdTakeBack({
    rid,
    itemId,
    quantity,
    ...batch
  }: RequestOf<'hold-take-back'>): Promise<ResponseOf<'hold-take-back'>> {
    const attempt = {
      rid,
      accountId: stockAccount,
      ipHash: '',
      gate: 'operator' as const,
      items: `${itemId}:${quantity}`,
    };
    const [result] = await this.reserver.reserve({ ...batch, attempts: [attempt] });
    if (!result) throw new Error(`no result for ${rid}`);
    return { result };
  }
}

function ofHolder(attempt: Attempt): Attempt {
  const accountId = holderOf(attempt.accountId);
  return accountId === attempt.accountId ? attempt : { ...attempt, accountId };
}

import { holderOf, stockAccount, type ResponseOf, type RequestOf, type Attempt } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { PlaceReserver } from './place-reserver.js';

/** Receives all requests that take units out of a sale: from buyers, and from operators. */
@Controller()
export class ReserveController {
  constructor(private readonly sale: PlaceReserver) {}

  /** Handles buyers' attempts. A gateway sends several of them in one request. Most load of a sale is here, so this code must be fast. */
  @Answers('reserve')
  async reserve(request: RequestOf<'reserve'>): Promise<ResponseOf<'reserve'>> {
    return { results: await this.sale.reserve({ ...request, attempts: request.attempts.map(ofHolder) }) };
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
    const [result] = await this.sale.reserve({ ...batch, attempts: [attempt] });
    if (!result) throw new Error(`no result for ${rid}`);
    return { result };
  }
}

function ofHolder(attempt: Attempt): Attempt {
  const accountId = holderOf(attempt.accountId);
  return accountId === attempt.accountId ? attempt : { ...attempt, accountId };
}

import { Injectable } from '@nestjs/common';
import { accountKeyOf, isStaffOrMerchant, personKey, type Refusal } from '@floodgate/contracts';
import { ClientAddresses, countedAddress } from './client-address.js';
import type { Incoming } from '../http/incoming.js';
import { Switches } from '../switches/switches.js';
import { rateLimited, type Limited } from '../http/rate-limited.js';
import type { LimitedRoute } from './request-class.js';
import { TokenBuckets } from './token-buckets.js';

/** 3 MB per table. More addresses or accounts than one gateway serves in the time that a bucket takes to fill. */
const keysMax = 262_144;

declare module 'fastify' {
  interface FastifyRequest {
    limited: Limited | null;
  }
}

/** Whether the account that a request claims was admitted in its sale. Such an account may have to get a replay. */
type MayHold = (request: Incoming) => boolean;

/**
 * Limits the rate per address and per person, in each gateway separately. A request over the limit gets 429 at once. A
 * reservation over the limit is only marked at first, because it may be a replay, which is answered even over the
 * limit. Beyond twice the rate it also gets 429 at once, unless it may be a replay.
 */
@Injectable()
export class RequestLimits {
  /** Monotonic milliseconds. */
  now: () => number = () => performance.now();
  private readonly buckets = { ip: buckets(), account: buckets() };

  constructor(
    private readonly switches: Switches,
    private readonly addresses: ClientAddresses,
  ) {}

  /** For all requests, before authentication. @returns the refusal, if any */
  checkAddress(route: LimitedRoute, request: Incoming, mayHold: MayHold): Refusal | null {
    const perMinute = this.switches.values['limits.ip.requests-per-minute'];
    if (perMinute === 0 || !route.counted) return null;
    return this.check('ip', this.addresses.countedOf(request), perMinute, { route, request, mayHold });
  }

  /** For authenticated requests. @returns the refusal, if any */
  checkAccount(route: LimitedRoute, request: Incoming, mayHold: MayHold): Refusal | null {
    const perMinute = this.switches.values['limits.account.requests-per-minute'];
    if (perMinute === 0 || !route.counted || request.actor.accountId === '') return null;
    const person = personKey(request.actor.accountId);
    // A buyer can have the ID of an operator, or of another shop's customer, and must not use up their limit.
    const key = isStaffOrMerchant(request.actor)
      ? `\nstaff ${person}`
      : accountKeyOf(person, request.actor.shopMerchantIds?.[0]);
    return this.check('account', key, perMinute, { route, request, mayHold });
  }

  /**
   * Counts a request from a shop's server against the customer that it names. Each shop has its own buckets, because it could name
   * anybody.
   * @returns the exceeded limit, if any
   */
  countCustomer(merchantId: string, accountId: string, address: string): Limited | null {
    return (
      this.count('ip', accountKeyOf(countedAddress(address), merchantId)) ??
      this.count('account', accountKeyOf(personKey(accountId), merchantId))
    );
  }

  private count(scope: 'ip' | 'account', key: string): Limited | null {
    const perMinute = this.switches.values[`limits.${scope}.requests-per-minute`];
    if (perMinute === 0) return null;
    const waitMs = this.buckets[scope].served.take(
      key,
      perMinute,
      this.switches.values[`limits.${scope}.burst`],
      this.now(),
    );
    return waitMs === 0 ? null : { scope, waitMs };
  }

  private check(
    scope: 'ip' | 'account',
    key: string,
    perMinute: number,
    { route, request, mayHold }: { route: LimitedRoute; request: Incoming; mayHold: MayHold },
  ): Refusal | null {
    const limited = this.count(scope, key);
    if (!limited) return null;
    const burst = this.switches.values[`limits.${scope}.burst`];
    const isFlood = !route.defers || this.buckets[scope].marked.take(key, perMinute, burst, this.now()) > 0;
    if (isFlood && !(route.defers && mayHold(request))) return rateLimited(limited);
    request.limited ??= limited;
    return null;
  }
}

const buckets = () => ({ served: new TokenBuckets(keysMax), marked: new TokenBuckets(keysMax) });

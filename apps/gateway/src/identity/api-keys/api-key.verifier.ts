import { Injectable } from '@nestjs/common';
import { keyChecksMax, type ActiveKey, type Actor } from '@floodgate/contracts';
import { Batcher } from '@floodgate/platform';
import QuickLRU from 'quick-lru';
import { isRefusal, Services, UnansweredError } from '../../services.js';
import type { Identity } from '../jwt.js';
import { hashOf, isWellFormed } from './api-key-secret.js';

/** How long an answer about a valid key is used: half of the two seconds in which a revoked key must stop working. */
const trustedMs = 1_000;
/** A key that was refused becomes valid again only if a backup is restored. */
const refusedMs = 60_000;
/** The shortest time between two requests about keys of one kind. It bounds what a flood of wrong keys costs Postgres. */
const paceMs = 100;
const waitMaxMs = 3_000;
/** Five requests' worth. Further unknown keys get 503 at once. */
const unknownWaitingMax = 5 * keyChecksMax;
/** quick-lru keeps up to twice as many. */
const rememberedMax = 10_000;

/**
 * Finds out for whom a key acts. Only Postgres knows which keys are valid, and an answer is used for one second. So no message about a
 * revocation can get lost, and a gateway that gets no answer accepts no key. Without requests with keys, this costs nothing.
 */
@Injectable()
export class ApiKeyVerifier {
  /** By hash. Entries stay after their time, to tell keys in use from unknown ones. */
  private readonly accepted = new QuickLRU<string, { actor: Actor; untilMs: number }>({ maxSize: rememberedMax });
  /** By hash: until when. Separate, so that wrong keys do not push out the valid ones. */
  private readonly refused = new QuickLRU<string, number>({ maxSize: rememberedMax });
  /** Keys in use have their own queue, so that a flood of wrong keys does not delay them. */
  private readonly inUse = this.queue();
  private readonly unknown = this.queue();

  constructor(private readonly services: Services) {}

  /** @returns the caller; a promise if promotion must be asked */
  verify(secret: string): Identity | Promise<Identity> {
    if (!isWellFormed(secret)) return null;
    const hash = hashOf(secret);
    const nowMs = performance.now();
    if (nowMs < (this.refused.get(hash) ?? -Infinity)) return null;
    const known = this.accepted.get(hash);
    if (known && nowMs < known.untilMs) return known.actor;
    if (!known && this.unknown.waitingCount >= unknownWaitingMax) return 'unavailable';
    return (known ? this.inUse : this.unknown).ask(hash).catch(() => 'unavailable' as const);
  }

  /** Makes the next request with this key ask promotion again. */
  forget(id: string): void {
    for (const [, known] of this.accepted) if (known.actor.accountId === id) known.untilMs = -Infinity;
  }

  private queue(): Batcher<string, Actor | null> {
    return new Batcher((hashes) => this.check(hashes), {
      name: 'check API keys',
      sizeMax: keyChecksMax,
      sizeEarly: Infinity,
      batchesInFlightMax: 1,
      paceMs: () => paceMs,
      waitMaxMs,
    });
  }

  private async check(hashes: readonly string[]): Promise<(Actor | null)[]> {
    // The time counts from the request, because a slow answer may be older than a revocation.
    const askedMs = performance.now();
    const answer = await this.services.ask('check-api-keys', { hashes: [...new Set(hashes)] });
    if (isRefusal(answer)) throw new UnansweredError(answer);
    const active = new Map(answer.keys.map((key) => [key.hash, key]));
    return hashes.map((hash) => {
      const key = active.get(hash);
      if (!key) {
        this.refused.set(hash, askedMs + refusedMs);
        return null;
      }
      const actor = actorOf(key);
      this.accepted.set(hash, { actor, untilMs: askedMs + Math.min(trustedMs, key.expiresInMs ?? Infinity) });
      return actor;
    });
  }
}

/** A key has no role: only its rights permit operations. */
const actorOf = ({ id, merchantId, rights, createdBy }: ActiveKey): Actor => ({
  accountId: id,
  roles: [],
  merchantId,
  key: { rights, createdBy },
});

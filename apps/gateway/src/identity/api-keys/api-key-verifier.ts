import { Injectable } from '@nestjs/common';
import { accept, publishingRight, refuse, type ActiveKey, type Actor, type Outcome } from '@floodgate/contracts';
import QuickLRU from 'quick-lru';
import { isRefusal, Services, NoResponseError } from '../../services.js';
import type { Identity } from '../jwt.js';
import { StoredSecrets, type ValidSecret } from '../stored-secrets.js';
import { hashOf, isWellFormed } from './api-key-secret.js';

/** Covers a restart or a failover. A key can't be revoked while promotion is down, so this rarely delays a revocation. */
export const orderingOutageMs = 5 * 60_000;
/** During an outage, orders wait for this long each time that promotion is tried again. */
const orderingTimeoutMs = 1_000;

/**
 * Finds out for whom a key acts. A gateway that gets no response from promotion accepts no key, except for a shop's orders: like its
 * buyers, a shop that was just selling goes on selling.
 */
@Injectable()
export class ApiKeyVerifier {
  private readonly keys = new StoredSecrets({
    name: 'check API keys',
    findValid: (hashes) => this.findValid(hashes),
    outageMs: 0,
  });
  private readonly orderingKeys = new StoredSecrets({
    name: 'check API keys for orders',
    findValid: (hashes) => this.findValid(hashes, orderingTimeoutMs),
    outageMs: orderingOutageMs,
  });

  /** A shop sends the same key with every order, and most orders in a rush cost no more than a refusal from memory. */
  private readonly orderingHashes = new QuickLRU<string, string>({ maxSize: 100 });

  constructor(private readonly services: Services) {}

  /**
   * @param permitting the rights that permit the request's operation
   * @returns the caller; a promise if promotion must be asked
   */
  verify(secret: string, permitting: readonly string[] = []): Identity | Promise<Identity> {
    if (!isWellFormed(secret)) return null;
    const isForOrders = permitting.length === 1 && permitting[0] === 'place-orders';
    if (!isForOrders) return this.keys.verify(hashOf(secret));
    let hash = this.orderingHashes.get(secret);
    if (hash === undefined) this.orderingHashes.set(secret, (hash = hashOf(secret)));
    return this.orderingKeys.verify(hash);
  }

  /**
   * The actor of a key, without the right to publish unless its merchant may self-publish. Nothing is cached, so a revoked permission
   * ends with the next call, in every service. Refuses with `FORBIDDEN` if no other right of the key permits the operation.
   */
  async confirmPublishing(actor: Actor): Promise<Outcome<Actor>> {
    const isAllowed = await this.services.request('check-self-publishing', { actor });
    if (!isAllowed.ok) return isAllowed;
    if (isAllowed.value) return accept(actor);
    const rights = actor.key!.rights.filter((right) => right !== publishingRight);
    if (rights.length === 0) return refuse('FORBIDDEN', 'key-needs-self-publishing');
    return accept({ ...actor, key: { ...actor.key!, rights } });
  }

  /** Makes the next request with this key ask promotion again. */
  forget(id: string): void {
    this.keys.forget(id);
    this.orderingKeys.forget(id);
  }

  private async findValid(hashes: string[], timeoutMs?: number): Promise<ValidSecret[]> {
    const response = await this.services.request('check-api-keys', { hashes }, timeoutMs);
    if (isRefusal(response)) throw new NoResponseError(response);
    return response.keys.map((key) => ({ hash: key.hash, actor: actorOf(key), expiresInMs: key.expiresInMs }));
  }
}

/** A key has no role: only its rights permit operations. */
const actorOf = ({ id, merchantId, rights, createdBy }: ActiveKey): Actor => ({
  accountId: id,
  roles: [],
  merchantId,
  key: { rights, createdBy },
});

import { Injectable } from '@nestjs/common';
import type { ActiveKey, Actor } from '@floodgate/contracts';
import { isRefusal, Services, NoResponseError } from '../../services.js';
import type { Identity } from '../jwt.js';
import { StoredSecrets, type ValidSecret } from '../stored-secrets.js';
import { hashOf, isWellFormed } from './api-key-secret.js';

/** Finds out for whom a key acts. A gateway that gets no response from promotion accepts no key. */
@Injectable()
export class ApiKeyVerifier {
  private readonly keys = new StoredSecrets({
    name: 'check API keys',
    findValid: (hashes) => this.findValid(hashes),
    outageMs: 0,
  });

  constructor(private readonly services: Services) {}

  /** @returns the caller; a promise if promotion must be asked */
  verify(secret: string): Identity | Promise<Identity> {
    return isWellFormed(secret) ? this.keys.verify(hashOf(secret)) : null;
  }

  /** Makes the next request with this key ask promotion again. */
  forget(id: string): void {
    this.keys.forget(id);
  }

  private async findValid(hashes: string[]): Promise<ValidSecret[]> {
    const response = await this.services.request('check-api-keys', { hashes });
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

import type { LoginArea, PendingLogin, Schemas } from '@floodgate/client';
import type { LoginStore } from './login-store.js';
import { deviceStorage, readJson, writeJson } from '../storage.js';

/** Stores the login that waits for its code, for all tabs: buyers often return from the mail app in a new one. */
export class PendingLoginStore {
  readonly key: string;
  readonly area: LoginArea | undefined;

  constructor(private readonly logins: LoginStore) {
    this.key = `floodgate ${logins.area}pending login ${logins.client.url}`;
    this.area = logins.area ? 'staff' : undefined;
  }

  /** Null once its code has expired. */
  get current(): PendingLogin | null {
    const pending = readJson<PendingLogin>(deviceStorage, this.key);
    if (pending && Date.parse(pending.expiresAt) > this.logins.client.clock.now()) return pending;
    this.set(null);
    return null;
  }

  set(pending: PendingLogin | null): void {
    writeJson(deviceStorage, this.key, pending);
  }

  finish({ token, accountId, expiresAt }: Schemas['MailLogin']): void {
    this.logins.set({ token, name: accountId, expiresAtMs: Date.parse(expiresAt) });
    this.set(null);
  }
}

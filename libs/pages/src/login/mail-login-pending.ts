import type { LoginArea, PendingLogin, Schemas } from '@floodgate/client';
import type { LoginStore } from './login-store.js';
import { deviceStorage, readJson, writeJson } from '../storage.js';

/** `sendsAtMs`: when the email is expected to be sent, by this device's clock. Absent once it is sent. */
export type StoredLogin = PendingLogin & { sendsAtMs?: number | undefined };

/** Stores the login that waits for its code, for all tabs: buyers often return from the mail app in a new one. */
export class PendingLoginStore {
  readonly key: string;
  readonly area: LoginArea | undefined;

  constructor(private readonly logins: LoginStore) {
    this.key = `floodgate ${logins.area}pending login ${logins.client.url}`;
    this.area = logins.area ? 'staff' : undefined;
  }

  /** Null once its code has expired. */
  get current(): StoredLogin | null {
    const pending = readJson<StoredLogin>(deviceStorage, this.key);
    if (pending && Date.parse(pending.expiresAt) > this.logins.client.clock.now()) return pending;
    this.set(null);
    return null;
  }

  set(pending: StoredLogin | null): void {
    writeJson(deviceStorage, this.key, pending);
  }

  /** Keeps a new estimate for reloads and other tabs, unless the login has been finished or replaced. */
  update({ loginId }: PendingLogin, changes: Partial<StoredLogin>): void {
    const stored = readJson<StoredLogin>(deviceStorage, this.key);
    if (stored?.loginId === loginId) this.set({ ...stored, ...changes });
  }

  finish({ token, accountId, expiresAt }: Schemas['MailLogin']): void {
    this.logins.set({ token, name: accountId, expiresAtMs: Date.parse(expiresAt) });
    this.set(null);
  }
}

import type { LoginArea, PendingLogin, Schemas } from '@floodgate/client';
import type { LoginStore } from './login-store.js';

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
    try {
      const pending = JSON.parse(localStorage.getItem(this.key) ?? 'null') as PendingLogin | null;
      if (pending && Date.parse(pending.expiresAt) > this.logins.client.clock.now()) return pending;
      this.set(null);
      return null;
    } catch {
      return null;
    }
  }

  set(pending: PendingLogin | null): void {
    if (pending) localStorage.setItem(this.key, JSON.stringify(pending));
    else localStorage.removeItem(this.key);
  }

  finish({ token, accountId, expiresAt }: Schemas['MailLogin']): void {
    this.logins.set({ token, name: accountId, expiresAtMs: Date.parse(expiresAt) });
    this.set(null);
  }
}

import { followLoginCode, type Client } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import type { PendingLoginStore, StoredLogin } from './mail-login-pending.js';

/** Where the email with the code is. `delayed`: the mail server is down. */
export type CodeDelivery = { state: 'waiting'; minutes: number } | { state: 'sent' | 'delayed' | 'failed' };

/** A shorter wait is part of an email's normal delivery time. */
const noticeableMs = 5_000;
const tickMs = 5_000;

/** Follows the email of a pending login, and counts down its wait between two checks. */
export function useCodeDelivery(client: Client, store: PendingLoginStore, pending: StoredLogin | null): CodeDelivery {
  const [checked, setChecked] = useState<{ of: StoredLogin; state: CodeDelivery['state']; sendsAtMs: number }>();
  const [, setTick] = useState(0);
  useEffect(() => {
    if (pending?.sendsAtMs === undefined) return;
    const stop = new AbortController();
    const timer = setInterval(() => setTick(Date.now()), tickMs);
    const waitMs = Math.max(0, pending.sendsAtMs - Date.now());
    void followLoginCode(
      client,
      { ...pending, waitMs },
      (status) => {
        if (!status.ok) return setChecked({ of: pending, state: 'delayed', sendsAtMs: 0 });
        const { state, waitMs: leftMs = 0, expiresAt } = status.value;
        const sendsAtMs = Date.now() + leftMs;
        setChecked({ of: pending, state, sendsAtMs });
        if (state === 'sent') store.update(pending, { waitMs: 0, sendsAtMs: undefined });
        else if (expiresAt) store.update(pending, { waitMs: Math.max(leftMs, noticeableMs), sendsAtMs, expiresAt });
      },
      stop.signal,
    ).finally(() => clearInterval(timer));
    return () => stop.abort();
  }, [pending]);

  const expected = (pending?.waitMs ?? 0) >= noticeableMs ? 'waiting' : 'sent';
  const { state, sendsAtMs = 0 } =
    checked?.of === pending ? checked : ({ state: expected, sendsAtMs: pending?.sendsAtMs } as const);
  return state === 'waiting' ? { state, minutes: Math.ceil((sendsAtMs - Date.now()) / 60_000) } : { state };
}

import { safeStore, type KeyStore } from '@floodgate/client';

// Pages use these two instead of the browser's own, which throw if the browser blocks cookies or has no space.

/** `sessionStorage`, or else the memory of this page. */
export const tabStorage = safeStore(() => sessionStorage);

/** `localStorage`. If that is full, this tab keeps the value, so that a login survives the way to the payment and back. */
export const deviceStorage = safeStore(
  () => localStorage,
  () => sessionStorage,
);

/** Null if the value is missing, or if something else has written there. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller knows what it has stored
export function readJson<T>(storage: KeyStore, key: string): T | null {
  try {
    return JSON.parse(storage.getItem(key) ?? 'null') as T | null;
  } catch {
    return null;
  }
}

/** Null removes the value. */
export function writeJson(storage: KeyStore, key: string, value: unknown): void {
  if (value === null) storage.removeItem(key);
  else storage.setItem(key, JSON.stringify(value));
}

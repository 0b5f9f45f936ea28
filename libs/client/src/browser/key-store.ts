import { requireHostApi } from './host-api.js';

/** The part of `Storage` that is used. */
export interface KeyStore {
  getItem(name: string): string | null;
  setItem(name: string, value: string): void;
  removeItem(name: string): void;
}

/**
 * A store that never throws: a browser may block its storage, or have no space. Each value is in the first storage that takes it, or else
 * in memory.
 * @param storages functions, because even reading the global `localStorage` may throw
 */
export function safeStore(...storages: (() => KeyStore)[]): KeyStore & { keys(): string[] } {
  const memory = new Map<string, string>();
  const inEach = <T>(use: (storage: KeyStore) => T | null): T[] =>
    storages.flatMap((storage) => {
      try {
        return use(storage()) ?? [];
      } catch {
        return [];
      }
    });
  return {
    // Reads the browser's storage before the memory, because another tab may have changed the value.
    getItem: (name) => inEach((storage) => storage.getItem(name))[0] ?? memory.get(name) ?? null,
    setItem: (name, value) => {
      let holder: KeyStore | undefined;
      inEach((storage) => {
        if (!holder) storage.setItem(name, value);
        holder ??= storage;
      });
      // A full storage would still return the value from before.
      inEach((storage) => storage !== holder && storage.removeItem(name));
      if (holder) memory.delete(name);
      else memory.set(name, value);
    },
    removeItem: (name) => {
      memory.delete(name);
      inEach((storage) => storage.removeItem(name));
    },
    keys: () => [...inEach(Object.keys).flat(), ...memory.keys()],
  };
}

/** The store of a client. Default: `localStorage`, but only in a browser, because Node warns when a program reads it. */
export const clientStore = (given?: KeyStore): KeyStore =>
  given || typeof document !== 'undefined' ? safeStore(() => given ?? localStorage) : safeStore();

/** An idempotency key that nobody can guess. `crypto.randomUUID` exists only on pages with https. */
export function newKey(): string {
  requireHostApi('crypto.getRandomValues', typeof globalThis.crypto?.getRandomValues === 'function');
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

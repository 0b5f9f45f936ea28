import type { KeyStore } from '../browser/key-store.js';

/** A JSON value in a store. Null means that there is none. */
export interface Stored<T> {
  get(): T | null;
  set(value: T | null): void;
}

export const stored = <T>(store: KeyStore, name: string): Stored<T> => ({
  get() {
    try {
      return JSON.parse(store.getItem(`floodgate ${name}`) ?? 'null') as T | null;
    } catch {
      return null; // Something else wrote there.
    }
  },
  set(value) {
    if (value === null) store.removeItem(`floodgate ${name}`);
    else store.setItem(`floodgate ${name}`, JSON.stringify(value));
  },
});

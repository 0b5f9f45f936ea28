import { describe, expect, it } from '@jest/globals';
import { safeStore, type KeyStore } from './key-store.js';

/** A browser's storage that refuses values above a length. */
function storageOf(lengthMax: number): KeyStore {
  const values = new Map<string, string>();
  return {
    getItem: (name) => values.get(name) ?? null,
    removeItem: (name) => void values.delete(name),
    setItem: (name, value) => {
      if (value.length > lengthMax) throw new DOMException('No space', 'QuotaExceededError');
      values.set(name, value);
    },
  };
}

describe('a safe store', () => {
  it('keeps values in memory if the browser blocks its storage', () => {
    const store = safeStore(() => {
      throw new DOMException('Access is denied', 'SecurityError');
    });
    store.setItem('login', 'ann');
    expect([store.getItem('login'), store.keys()]).toEqual(['ann', ['login']]);
    store.removeItem('login');
    expect([store.getItem('login'), store.keys()]).toEqual([null, []]);
  });

  it('returns the newest value, in whichever storage it has found space', () => {
    const [small, large] = [storageOf(3), storageOf(5)];
    const store = safeStore(
      () => small,
      () => large,
    );
    const places = ['ann', 'berta', 'charlotte', 'berta', 'eve'].map((name) => {
      store.setItem('login', name);
      return [store.getItem('login'), small.getItem('login'), large.getItem('login')];
    });
    expect(places).toEqual([
      ['ann', 'ann', null],
      ['berta', null, 'berta'],
      ['charlotte', null, null],
      ['berta', null, 'berta'],
      ['eve', 'eve', null],
    ]);
  });
});

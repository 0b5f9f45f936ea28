import { useState } from 'preact/hooks';
import { readJson, tabStorage, writeJson } from '../storage.js';

/** Like `useState`, but the value survives a reload of the tab, and a login on another page. */
export function useStoredState<T>(key: string, initial: T, storage = tabStorage): [T, (value: T) => void] {
  const [value, setValue] = useState<T>(() => readJson<T>(storage, key) ?? initial);
  const store = (next: T): void => {
    setValue(next);
    writeJson(storage, key, next);
  };
  return [value, store];
}

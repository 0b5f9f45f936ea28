import { useEffect, useState } from 'preact/hooks';

/** A value that several components show and change. */
export class Shared<T> {
  private readonly subscribers = new Set<(value: T) => void>();

  constructor(private current: T) {}

  get value(): T {
    return this.current;
  }

  set value(next: T) {
    this.current = next;
    for (const notify of this.subscribers) notify(next);
  }

  /** @returns stop */
  subscribe(notify: (value: T) => void): () => void {
    this.subscribers.add(notify);
    return () => void this.subscribers.delete(notify);
  }
}

export function useShared<T>(shared: Shared<T>): T {
  const [value, setValue] = useState(() => shared.value);
  useEffect(() => {
    setValue(() => shared.value);
    return shared.subscribe((next) => setValue(() => next));
  }, [shared]);
  return value;
}

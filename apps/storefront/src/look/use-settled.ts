import { useEffect, useState } from 'preact/hooks';

/** Buyers in a rush tap several times, and a new button may appear under their finger. */
const readingMs = 700;

/** Whether the buyer has had the time to see this text. */
export function useSettled(text: string): boolean {
  const [seen, setSeen] = useState<string | null>(null);
  useEffect(() => {
    const timer = setTimeout(setSeen, readingMs, text);
    return () => clearTimeout(timer);
  }, [text]);
  return seen === text;
}

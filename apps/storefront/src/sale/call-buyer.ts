import { useEffect } from 'preact/hooks';

/** Shows a text as the tab's title as long as it matters, so that a buyer in another tab sees it. */
export function useTabTitle(text: string | null): void {
  useEffect(() => {
    if (text === null) return undefined;
    const before = document.title;
    document.title = text;
    return () => {
      if (document.title === text) document.title = before;
    };
  }, [text]);
}

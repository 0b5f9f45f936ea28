import { useLayoutEffect, useRef } from 'preact/hooks';

export interface Key {
  /** What it does, for the list of keys. */
  does: string;
  press: (event: KeyboardEvent) => void;
}

type KeyTable = Readonly<Record<string, Key>>;

/** The keys of everything on the page, the newest last. */
const keyTables = new Set<{ current: KeyTable }>();

/** Keys work while nobody types, and no dialog is open. */
const isForKeys = ({ target, ctrlKey, metaKey, altKey, isComposing }: KeyboardEvent): boolean =>
  !ctrlKey &&
  !metaKey &&
  !altKey &&
  !isComposing &&
  !(
    target instanceof Element &&
    target.closest('input:not([type=checkbox], [type=radio]), select, textarea, [contenteditable]')
  ) &&
  !document.querySelector('dialog[open]');

addEventListener('keydown', (event) => {
  if (!isForKeys(event)) return;
  const table = [...keyTables].findLast(({ current }) => event.key in current)?.current;
  if (!table) return;
  event.preventDefault();
  table[event.key]!.press(event);
});

/** Each key that works now, and what it does. */
export const keysOfPage = (): [key: string, does: string][] =>
  Object.entries(Object.assign({}, ...[...keyTables].map(({ current }) => current)) as KeyTable).map(
    ([key, { does }]) => [key, does],
  );

/** Keys of a page, such as `{ n: { does: 'Next fault', press } }`. They are in the list that `?` opens. */
export function useKeys(table: KeyTable): void {
  const newest = useRef(table);
  newest.current = table;
  // A plain effect runs only after the page is shown, and a key that is pressed before would be lost.
  useLayoutEffect(() => {
    keyTables.add(newest);
    return () => void keyTables.delete(newest);
  }, []);
}

import { useLayoutEffect } from 'preact/hooks';

/** After each failed attempt to save a long form, its first field with an error gets the focus, clear of the bars at the edges. */
export function useFirstError(attempt: number | string): void {
  useLayoutEffect(() => {
    const field = document.querySelector<HTMLElement>('main [aria-invalid]');
    field?.focus({ preventScroll: true });
    field?.scrollIntoView({ block: 'center' });
  }, [attempt]);
}

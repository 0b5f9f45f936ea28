/** A `ref` for the answer to a press whose button may be far from it, such as in the bar at the bottom of the screen. */
export const showAtOnce = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });

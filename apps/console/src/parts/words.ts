import { formatCount } from '@floodgate/client';

/** `1 order`, `2,000 orders`: a count with its English noun. */
export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${formatCount(count)} ${count === 1 ? one : many}`;

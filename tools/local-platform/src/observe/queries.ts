/** The most lines that one query draws. */
export const seriesMax = 8;

/** A counter's rate, summed by these labels. */
export const perSecond = (counter: string, by?: string): string =>
  `sum${by ? ` by (${by}) ` : ''}(rate(${counter}[$__rate_interval]))`;

export const quantile = (q: number, histogram: string, by?: string, matchers = ''): string =>
  `histogram_quantile(${q}, ${perSecond(`${histogram}_bucket${matchers}`, by ? `le, ${by}` : 'le')})`;

/** Keeps the series with the highest peaks in the time range. A plain `topk` would pick different ones at each step. */
export const highest = (query: string): string =>
  `(${query}) and topk(${seriesMax}, max_over_time((${query})[$__range:$__interval] @ end()))`;

/** As {@link highest}, for values that can also be negative. */
export const furthestFromZero = (query: string): string =>
  `(${query}) and topk(${seriesMax}, max_over_time(abs(${query})[$__range:$__interval] @ end()))`;

/** 0 for each series seen in the last day. After `or`, it makes a dead process's line drop instead of ending. */
export const zeroIfGone = (selector: string, by: string): string =>
  `0 * group by (${by}) (last_over_time(${selector}[1d] @ end()))`;

const intervals: Readonly<Record<string, string>> = { $__rate_interval: '1m', $__range: '15m', $__interval: '5s' };

/** Fills in Grafana's variables, with every filter set to "All". */
export const withoutVariables = (query: string): string =>
  query.replaceAll(/\$[a-z_]+/g, (variable) => intervals[variable] ?? '.*');

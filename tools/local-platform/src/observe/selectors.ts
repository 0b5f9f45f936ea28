import { parser } from '@prometheus-io/lezer-promql';

/** Returns a selector with these label matchers in front of its own. */
export type Narrow = (matchers: string) => string;

/** Rewrites every selector of a PromQL query, so that a filter can't be forgotten in one of them. */
export function rewriteSelectors(query: string, rewrite: (metric: string, narrow: Narrow) => string): string {
  const selectors: { from: number; to: number }[] = [];
  parser.parse(query).iterate({
    enter: ({ name, from, to }) => {
      if (name === 'VectorSelector') selectors.push({ from, to });
    },
  });
  return selectors.reduceRight((text, { from, to }) => {
    const [, metric = '', own] = /^([\w:]*)(?:\{([^]*)\})?$/.exec(text.slice(from, to))!;
    const narrow: Narrow = (matchers) => `${metric}{${matchers}${own ? `, ${own}` : ''}}`;
    return `${text.slice(0, from)}${rewrite(metric, narrow)}${text.slice(to)}`;
  }, query);
}

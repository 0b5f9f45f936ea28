import { parser } from '@prometheus-io/lezer-promql';

export { withoutVariables } from '../../../tools/local-platform/src/observe/queries.js';

/** A rule in a Prometheus rule file: an alert, or a recording rule, which stores the result of a query as a new metric. */
export interface Rule {
  alert?: string;
  record?: string;
  expr: string;
  for?: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
}

export interface RuleFile {
  groups: { name: string; rules: Rule[] }[];
}

/** Describes the first syntax error of a PromQL query; null if it is valid. */
export function syntaxError(query: string): string | null {
  let error: string | null = null;
  parser.parse(query).iterate({
    enter: (node) => {
      if (node.type.isError) error ??= `not PromQL at ${node.from}: ${query.slice(node.from, node.from + 30)}`;
    },
  });
  return error;
}

/** Returns the names of the metrics in a query. */
export function metricsOf(query: string): string[] {
  const names: string[] = [];
  parser.parse(query).iterate({
    enter: (node) => {
      const name = node.name === 'VectorSelector' ? node.node.getChild('Identifier') : null;
      if (name) names.push(query.slice(name.from, name.to));
    },
  });
  return names;
}

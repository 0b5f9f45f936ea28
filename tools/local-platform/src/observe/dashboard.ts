/** One graph, with its queries by legend. `{{label}}` in a legend is replaced by the label's value. */
export interface Panel {
  readonly title: string;
  /** Grafana's name of the unit: short, s, percentunit, bytes, reqps. */
  readonly unit: string;
  readonly queries: Readonly<Record<string, string>>;
  /** What a normal graph looks like. */
  readonly description: string;
  /** The alert about these values. The panel shows its limit as a line. */
  readonly alert?: string;
}

export interface Dashboard {
  readonly title: string;
  /** Labels that users can filter by, besides `namespace`, each with the series that supply its values. */
  readonly variables?: Readonly<Record<string, string>>;
  readonly panels: readonly Panel[];
}

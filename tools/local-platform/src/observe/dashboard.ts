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

/** A status in a word or two. Problems are queries by their text: the first that returns a series is shown. */
export interface Tile {
  readonly title: string;
  readonly description: string;
  /** The name of the dashboard that a click opens. */
  readonly details: string;
  readonly failures: Readonly<Record<string, string>>;
  readonly warnings: Readonly<Record<string, string>>;
  /** Without a problem, the tile says "OK" if this returns a series for every selected installation, and otherwise "Unknown". */
  readonly evidence: string;
}

export interface Dashboard {
  readonly title: string;
  /** Labels that users can filter by, besides `namespace`, each with the series that supply its values. */
  readonly variables?: Readonly<Record<string, string>>;
  readonly tiles?: readonly Tile[];
  readonly panels: readonly Panel[];
}

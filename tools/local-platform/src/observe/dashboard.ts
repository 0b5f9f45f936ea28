import type { HealthState } from '@floodgate/contracts';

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

/** A status in a word or two, in the colour of its state. */
export interface Tile {
  readonly title: string;
  readonly description: string;
  /** The name of the dashboard that a click opens. */
  readonly details: string;
  /** In columns, of which a row has 24. */
  readonly width: number;
  /** Returns a state as its index in `healthStates`. Without a result, the tile says "Unknown". */
  readonly query: string;
  /** Words to show instead of a state's name. */
  readonly texts?: Readonly<Partial<Record<HealthState, string>>>;
  /** Shows each series under this legend, instead of a state's name. */
  readonly legend?: string;
}

export interface Dashboard {
  readonly title: string;
  /** Labels that users can filter by, besides `namespace`, each with the series that supply its values. */
  readonly variables?: Readonly<Record<string, string>>;
  readonly tiles?: readonly Tile[];
  readonly panels: readonly Panel[];
}

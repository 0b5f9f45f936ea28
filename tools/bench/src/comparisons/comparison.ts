import type { Duet } from '../duet/duet.js';
import type { Measurement } from '../measurement.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import type { Servers, Subject } from '../subjects/subject.js';

/** How a round is measured. */
export interface RoundOptions {
  /** Duration of the load on each subject. */
  readonly seconds: number;
  readonly connections: number;
  /** The load continues until this many requests are answered, up to a time limit. */
  readonly responsesMin: number;
  /** For the comparison `crowd`: the number of accounts that resend their entry every second. */
  readonly machines: number;
  /** For the comparison `crowd`: whether a tenth of the buyers joins the queue only after the opening. */
  readonly late: boolean;
  /** The size of the crowd in `drop`, `waiting`, `crowd` and `scale-out`; null: the comparison's default. */
  readonly visitors: number | null;
  /** Arrivals per second in `drop`, `waiting` and `arrivals`; null: the comparison's default. */
  readonly rate: number | null;
  /** The proxy's memory, as a multiple of what the one-server installation gives it. */
  readonly proxyMemory: number;
  /** Whether Prometheus scrapes the `drop`, so that the dashboards' queries can be checked. */
  readonly panels: boolean;
  /** For `scale-out`: the part of a core that each instance gets; null: no limits. */
  readonly share: number | null;
  /** For `database`: how many instances of the order service run. */
  readonly orderInstances: number;
  readonly signal: AbortSignal;
  /** Shows the progress of a long measurement. */
  readonly note: (line: string) => void;
  /** Present if another version makes the same measurement at the same time. */
  readonly duet?: Duet;
}

/** The subjects and servers of a run. */
export interface Arena {
  readonly floodgate: FloodgateSubject;
  /** A subject that answers over HTTP. @throws if there is none with this name */
  subject(name: string): Subject;
  readonly servers: Servers;
  /** The platform of another checkout, if one is measured too. */
  readonly other?: Arena | null;
}

/** One measurement that is made for several subjects in turn. */
export interface Comparison {
  readonly name: string;
  /** An explanation for readers of the report. */
  readonly title: string;
  /** The name of one counted operation. */
  readonly operation: string;
  readonly subjects: readonly string[];
  /** The unit of the `extra` figures, if the report shows them in a table. */
  readonly figures?: string;
  /** Called once per subject before the first round, even if several comparisons use it; absent: no warm-up. */
  readonly warmUp?: (subject: Subject, options: RoundOptions) => Promise<void>;
  measure(arena: Arena, subject: string, options: RoundOptions): Promise<Measurement>;
  readonly keyFigures: readonly KeyFigure[];
  /** The key figures if two versions are measured; absent: none. */
  readonly versionKeyFigures?: (subject: string, other: string) => readonly KeyFigure[];
  /** True if one measurement takes minutes, so that it has only one round. */
  readonly once?: true;
  /** True if it only runs when it is named, because it needs root or a large machine. */
  readonly onRequest?: true;
  /** True if the services should have the small heaps of the installation for one server. They get them if it is measured alone. */
  readonly onOneServer?: true;
  /** True if buyers should get emails. They do if it is measured alone. */
  readonly sendsEmail?: true;
  /** True if it measures programs that are built from this checkout, not a platform. */
  readonly programs?: true;
  /** True if it compares this version with itself, even when another version is running. */
  readonly ownVersion?: true;
  /** True if two versions can be measured at the same time: `measure` keeps in step with `options.duet`. */
  readonly duet?: true;
  /** Pairs of subjects that differ only in the version. The report divides their figures. */
  readonly versions?: readonly { readonly subject: string; readonly other: string }[];
}

/** A figure that is calculated in each round, usually a ratio of two subjects. */
export interface KeyFigure {
  readonly name: string;
  readonly of: Figure;
}

/** Calculates a figure from the measurements of a round. */
export interface Figure {
  (round: ReadonlyMap<string, Measurement>): number;
  /** The subjects that it reads; absent: any. */
  readonly subjects?: readonly string[];
}

/** The comparison with only these of its subjects, and with the key figures that need no others. */
export function withSubjects(comparison: Comparison, names: readonly string[]): Comparison {
  const subjects = comparison.subjects.filter((name) => names.includes(name));
  const isMeasured = (figure: KeyFigure): boolean =>
    (figure.of.subjects ?? comparison.subjects).every((name) => subjects.includes(name));
  return { ...comparison, subjects, keyFigures: comparison.keyFigures.filter(isMeasured) };
}

export const keyFigure = (name: string, of: Figure): KeyFigure => ({ name, of });

/** One of the `extra` figures of a subject. */
export function extraOf(subject: string, name: string): Figure {
  const read: Figure = (round) => round.get(subject)?.extra?.[name] ?? NaN;
  return Object.assign(read, { subjects: [subject] });
}

/** One of the `extra` figures of any measurement, for {@link times}. */
export const extraFigure =
  (name: string) =>
  ({ extra }: Measurement): number =>
    extra?.[name] ?? NaN;

/** Divides a figure of one subject by that of another, within a round. */
export function times(figure: (measurement: Measurement) => number, dividend: string, divisor: string): Figure {
  const divide: Figure = (round) => figure(of(round, dividend)) / figure(of(round, divisor));
  return Object.assign(divide, { subjects: [dividend, divisor] });
}

function of(round: ReadonlyMap<string, Measurement>, subject: string): Measurement {
  const found = round.get(subject);
  if (!found) throw new Error(`${subject} was not measured`);
  return found;
}

import type { Ending } from '../exit-codes.js';
import type { Gateway } from '../gateway/gateway.client.js';
import type { SavedLogins } from '../staff/saved-logins.js';
import type { GuardedOperation } from './roles.js';

/** A positional argument. */
export interface Parameter {
  readonly name: string;
  readonly about: string;
  /** Suggestions for the completion. Other values are accepted too, because a newer gateway may know more. */
  readonly choices?: readonly string[];
  readonly optional?: true;
}

export interface Option {
  /** In commander's form: `--limit <n>`. */
  readonly flags: string;
  readonly about: string;
  readonly required?: true;
  readonly choices?: readonly string[];
  /** @throws Failure usage */
  readonly parse?: (text: string) => unknown;
  readonly default?: unknown;
}

/** The input of a command. */
export interface Call<Args = unknown, Options = unknown> {
  readonly args: Args;
  readonly options: Options;
  readonly gateway: Gateway;
  /** Only for commands `withoutToken`. */
  readonly session: Session;
  readonly json: boolean;
  readonly stop: AbortSignal;
  /** For output while the command runs. Its final output is in its {@link Result}. */
  readonly screen: Screen;
}

/** What a command needs to log in or out. */
export interface Session {
  /** Of the gateway. Ends with a slash. */
  readonly url: URL;
  readonly timeoutMs: number;
  readonly logins: SavedLogins;
  /** Reads a line of the standard input. Null at its end. */
  readonly prompt: (question: string) => Promise<string | null>;
}

export interface Screen {
  print(text: string): void;
  /** Width of the terminal, or null if the output is not one. */
  readonly columns: number | null;
}

export interface Result {
  /**
   * Printed with `--json`: the gateway's unchanged answer, if there is only one. Undefined if everything was printed
   * already.
   */
  readonly value: unknown;
  /** Printed without `--json`. */
  readonly lines: readonly string[];
  readonly ending?: Ending;
}

export interface Command {
  /** One or two words: `sale list`. */
  readonly name: string;
  readonly about: string;
  /** Further paragraphs for the command's own help and for docs/reference/cli.md, in Markdown. */
  readonly details?: readonly string[];
  /** The operation whose roles the help shows: of several, the one with the fewest. Absent if no token is needed. */
  readonly operation?: GuardedOperation;
  /** A sentence for the help, if the roles alone do not decide. */
  readonly roleNote?: string;
  /** The first argument is a sale. On a platform on this machine, the command acts as the merchant of that sale. */
  readonly asMerchantOfSale?: true;
  readonly parameters?: readonly Parameter[];
  readonly options?: readonly Option[];
  /** Asks for confirmation before an action that cannot be undone. Scripts confirm with --yes, and --dry-run needs none. */
  readonly confirm?: (args: readonly string[]) => string;
  /** Set if the command needs no gateway. */
  readonly offline?: true;
  /** An option with which it needs no gateway. */
  readonly offlineWith?: string;
  /** Set if the command needs only the gateway's address. It gets a `session` instead of a `gateway`. */
  readonly withoutToken?: true;
  run(call: Call): Promise<Result>;
}

/** Declares a command. Its `run` gets the arguments and options with the types that follow from their declarations. */
export function command<const P extends readonly Parameter[] = [], const O extends readonly Option[] = []>(
  row: Omit<Command, 'parameters' | 'options' | 'run'> & {
    readonly parameters?: P;
    readonly options?: O;
    run(call: Call<ArgsOf<P>, OptionsOf<O>>): Promise<Result>;
  },
): Command {
  return row;
}

type ArgsOf<P> = { readonly [At in keyof P]: P[At] extends { optional: true } ? string | undefined : string };

/** The values of these options, by commander's names: `--dry-run` is `dryRun`. */
export type OptionsOf<O extends readonly Option[]> = {
  readonly [One in O[number] as NameOf<One['flags']>]:
    | ValueOf<One>
    | (One extends { required: true } | { default: unknown } ? never : undefined);
};
type NameOf<Flags> = Flags extends `${infer Flag} <${string}`
  ? NameOf<Flag>
  : Flags extends `--${infer Name}`
    ? CamelCase<Name>
    : never;
type CamelCase<Name extends string> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest>>}`
  : Name;
type ValueOf<One> = One extends { parse: (text: string) => infer Value } | { choices: readonly (infer Value)[] }
  ? Value
  : One extends { flags: `${string}>` }
    ? string
    : true;

import { hash } from 'node:crypto';
import { hideAddressesIn } from '@floodgate/contracts';
import type { LoggerService } from '@nestjs/common';
import { pino, stdSerializers, type Level, type LevelWithSilent, type Logger } from 'pino';
import { workFields } from './work.js';

export type { Logger } from 'pino';

// One synchronous destination for all loggers, so that the last lines before an exit are not lost.
const root = pino({
  serializers: { err: withoutRows },
  // Errors of mail servers and of other systems repeat addresses.
  hooks: { streamWrite: hideAddressesIn },
  mixin: workFields,
  base: null,
  timestamp: pino.stdTimeFunctions.isoTime,
  formatters: { level: (label) => ({ level: label }) },
});
const loggers: Logger[] = [root];

/** Postgres repeats the failing row in `detail` and `where`, and accounts and addresses must not appear in logs. */
function withoutRows(error: Error): object {
  const { detail: _detail, where: _where, ...rest } = stdSerializers.err(error) as unknown as Record<string, unknown>;
  return rest;
}

/** A logger that writes JSON lines to stdout, with the id of the current request. {@link setLogLevel} sets its level. */
export function createLogger(name: string): Logger {
  const logger = root.child({ name });
  loggers.push(logger);
  return logger;
}

/** Sets the level of all existing and future loggers. */
export function setLogLevel(level: LevelWithSilent): void {
  for (const logger of loggers) logger.level = level;
}

/** A short one-way hash of an account. It is stable, so that log lines can be joined. */
export const hashForLog = (accountId: string): string => hash('sha256', accountId, 'hex').slice(0, 12);

/** These parts of Nest write a line for each module, controller and route, at every start. */
const listingContexts: ReadonlySet<unknown> = new Set(['InstanceLoader', 'RoutesResolver', 'RouterExplorer']);

/** Writes Nest's own lines in the same format. Nest calls it with `(message, ...details, context)`. */
export class NestLogger implements LoggerService {
  private readonly logger: Logger;

  constructor(service: string) {
    this.logger = createLogger(service);
  }

  log(message: unknown, ...rest: unknown[]): void {
    this.write(listingContexts.has(rest.at(-1)) ? 'debug' : 'info', message, rest);
  }
  error(message: unknown, ...rest: unknown[]): void {
    this.write('error', message, rest);
  }
  warn(message: unknown, ...rest: unknown[]): void {
    this.write('warn', message, rest);
  }
  debug(message: unknown, ...rest: unknown[]): void {
    this.write('debug', message, rest);
  }
  verbose(message: unknown, ...rest: unknown[]): void {
    this.write('trace', message, rest);
  }
  fatal(message: unknown, ...rest: unknown[]): void {
    this.write('fatal', message, rest);
  }

  private write(level: Level, message: unknown, rest: unknown[]): void {
    const context = typeof rest.at(-1) === 'string' ? (rest.at(-1) as string) : undefined;
    const details = rest.slice(0, context === undefined ? undefined : -1).filter((detail) => detail !== undefined);
    const err = message instanceof Error ? message : details.find((detail) => detail instanceof Error);
    const text =
      message instanceof Error ? message.message : typeof message === 'string' ? message : JSON.stringify(message);
    this.logger[level]({ context, ...(err ? { err } : {}), ...(details.length > 0 && !err ? { details } : {}) }, text);
  }
}

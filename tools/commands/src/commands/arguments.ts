import path from 'node:path';
import { parseArgs, type ParseArgsOptionsConfig } from 'node:util';

import { loadToolsConfig } from '@floodgate/local-platform/config.js';

/** The configuration of an option with a value. */
export const text = { type: 'string' } as const;

/** @throws a one-sentence error that ends with the usage */
export function readOptions<const Options extends ParseArgsOptionsConfig>(
  args: readonly string[],
  usage: string,
  options: Options,
): ReturnType<typeof parseArgs<{ args: string[]; options: Options }>>['values'] {
  try {
    return parseArgs({ args: [...args], options }).values;
  } catch (error) {
    throw new Error(`${(error as Error).message}: ${usage}`, { cause: error });
  }
}

/** Resolves a path that the user has typed. npm changes to the top folder; INIT_CWD is the caller's folder. */
export const callersPath = (file: string): string => path.resolve(loadToolsConfig().INIT_CWD ?? process.cwd(), file);

/** The same path with another extension, for the page beside a report. */
export const withExtension = (file: string, extension: string): string =>
  path.join(path.dirname(file), `${path.basename(file, path.extname(file))}${extension}`);

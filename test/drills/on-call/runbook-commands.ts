import { files } from '../../architecture/source.js';

export interface RunbookCommand {
  readonly page: string;
  readonly command: string;
  /** The output on a healthy platform, line by line. */
  readonly says: readonly string[];
}

/**
 * Commands that a test cannot run: they need a cluster or Docker, the machine's clock or disk, control of the broker, a dead letter,
 * or a settlement.
 */
const elsewhere = /^(?:chronyc|docker|iostat|kubectl|rabbitmqctl|npx floodgate payments|.*LETTER_ID)/;

/** The commands of the runbooks that can run on a healthy platform. */
export const runbookCommands = (): RunbookCommand[] =>
  files('docs/runbooks/*.md')
    .filter(({ path }) => !path.endsWith('/README.md'))
    .flatMap(({ path, text }) =>
      [...text.matchAll(/```sh\n([^]*?)\n```\n\n```\n([^]*?)\n```/g)].map((match) => ({
        page: path,
        command: match[1]!,
        says: match[2] === '(no output)' ? [] : match[2]!.split('\n'),
      })),
    )
    .filter(({ command }) => !elsewhere.test(command));

/**
 * Returns the lines of the page that are missing in the output. If the page expects no output, returns all lines of the output.
 * `…` matches any text.
 */
export function missingLines(says: readonly string[], out: string): string[] {
  const lines = out
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  if (says.length === 0) return lines;
  return says.filter((expected) => {
    const pattern = new RegExp(
      `^${expected
        .trim()
        .split('…')
        .map((part) => part.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&'))
        .join('.*')}$`,
    );
    return !lines.some((line) => pattern.test(line));
  });
}

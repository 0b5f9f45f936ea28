import { createInterface, type Interface } from 'node:readline/promises';
import { loadCliConfig } from './config.js';
import { Failure } from './failure.js';
import { runCli } from './run-cli.js';

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => stop.abort());
// The reader of a pipe (head, less) may close it early. That is not an error.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  stop.abort();
});

/** One reader for all prompts, because a pipe may deliver several lines at once. */
let input: { reader: Interface; lines: AsyncIterator<string> } | undefined;

process.exitCode = await runCli(process.argv.slice(2), {
  config: loadCliConfig(),
  out: (text) => void process.stdout.write(text),
  err: (text) => void process.stderr.write(text),
  columns: process.stdout.isTTY ? process.stdout.columns : null,
  ask: process.stdin.isTTY && process.stderr.isTTY ? ask : null,
  prompt,
  stop: stop.signal,
});
input?.reader.close();

async function prompt(question: string): Promise<string | null> {
  if (!input) {
    const reader = createInterface({ input: process.stdin, terminal: false, signal: stop.signal });
    input = { reader, lines: reader[Symbol.asyncIterator]() };
  }
  process.stderr.write(question);
  const line = await input.lines.next();
  if (stop.signal.aborted) throw new Failure('interrupted', 'stopped');
  return line.done ? null : line.value;
}

async function ask(question: string): Promise<boolean> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return /^y(?:es)?$/i.test((await terminal.question(`${question} [y/N] `, { signal: stop.signal })).trim());
  } finally {
    terminal.close();
  }
}

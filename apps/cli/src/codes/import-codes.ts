import type { OperationResponse } from '@floodgate/contracts/api';
import type { Call, Result } from '../command/command.js';
import { fileBody, type Progress } from '../gateway/upload.js';
import { counted } from '../output/plain-text.js';

type Imported = OperationResponse<'importCodes'>;
type ImportCall = Call<readonly [string, string, string], Record<'column' | 'pin' | 'charset', string | undefined>>;

const progressEveryMs = 1_000;

/** Sends a file of codes, and shows the progress. Neither this command nor the gateway keeps the whole file in memory. */
export async function importCodes({
  gateway,
  args: [id, itemId, file],
  options,
  json,
  screen,
}: ImportCall): Promise<Result> {
  const startedAt = performance.now();
  const body = await fileBody(file, {
    charset: options.charset,
    ...(json ? {} : { progress: progressLines(startedAt, (line) => screen.print(`${line}\n`)) }),
  });
  const query = { column: options.column || undefined, pin: options.pin || undefined };
  const imported = await gateway.upload('importCodes', { path: { id, itemId }, query }, body);
  return {
    value: imported,
    lines: [...resultLines(imported), summary(imported, performance.now() - startedAt)],
    ending: imported.invalid === 0 ? 'done' : 'refused',
  };
}

function progressLines(startedAt: number, print: (line: string) => void): Progress {
  let printedAt = startedAt;
  return (share, bytes) => {
    const now = performance.now();
    if (now - printedAt < progressEveryMs) return;
    printedAt = now;
    const seconds = (now - startedAt) / 1_000;
    print(
      `${Math.floor(share * 100)}% uploaded (${(bytes / 2 ** 20).toFixed(1)} MB) in ${seconds.toFixed(0)} s, about ${((seconds * (1 - share)) / share).toFixed(0)} s left`,
    );
  };
}

/** The ignored columns, warnings, the invalid lines, and where the repeated codes are already. */
function resultLines({ errors, invalid, ignored = [], warnings = [], places = [] }: Imported): string[] {
  return [
    ...(ignored.length > 0 ? [`ignored columns: ${ignored.join(', ')}`] : []),
    ...warnings,
    ...errors.map(({ line, message }) => `line ${line}: ${message}`),
    ...(invalid > errors.length ? [`and ${counted(invalid - errors.length, 'more line')}`] : []),
    ...places.map(
      ({ saleId, itemId, codes, line }) =>
        `line ${line}${codes > 1 ? ` and ${codes - 1} more` : ''}: already imported for item ${itemId} in sale ${saleId}`,
    ),
  ];
}

const summary = ({ received, added, duplicates, invalid }: Imported, ms: number): string =>
  `${received} received: ${added} added, ${duplicates} duplicates, ${invalid} invalid; ${(ms / 1_000).toFixed(1)} s`;

import type { UploadView } from '@floodgate/contracts';
import type { Call, Result } from '../command/command.js';
import { salePath, segment } from '../gateway/gateway.client.js';
import { fileBody, type Progress } from '../gateway/upload.js';

/** The gateway's answer to an import. */
interface Imported extends UploadView {
  places?: { saleId: string; itemId: string; codes: number; line: number }[];
}

const progressEveryMs = 1_000;

/** Sends a file of codes, and shows the progress. Neither this command nor the gateway keeps the whole file in memory. */
export async function importCodes({ gateway, args, options, json, screen }: Call): Promise<Result> {
  const [saleId = '', itemId = '', file = ''] = args;
  const { column, pin } = options as { column?: string; pin?: string };
  const startedAt = performance.now();
  const body = fileBody(file, {
    charset: options['charset'] as string | undefined,
    ...(json ? {} : { progress: progressLines(startedAt, (line) => screen.print(`${line}\n`)) }),
  });
  const path = `${salePath(saleId)}/items/${segment(itemId)}/codes`;
  const imported = await gateway.upload<Imported>(path, body, { ...(column && { column }), ...(pin && { pin }) });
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
      `${Math.floor(share * 100)} % taken in, ${(bytes / 2 ** 20).toFixed(1)} MB, ${seconds.toFixed(0)} s gone, about ${((seconds * (1 - share)) / share).toFixed(0)} s to go`,
    );
  };
}

/** The ignored columns, warnings, the invalid lines, and where the repeated codes are already. */
function resultLines({ errors, invalid, ignored = [], warnings = [], places = [] }: Imported): string[] {
  return [
    ...(ignored.length > 0 ? [`ignored columns: ${ignored.join(', ')}`] : []),
    ...warnings,
    ...errors.map(({ line, message }) => `line ${line}: ${message}`),
    ...(invalid > errors.length ? [`and ${invalid - errors.length} lines more`] : []),
    ...places.map(
      ({ saleId, itemId, codes, line }) =>
        `line ${line}${codes > 1 ? ` and ${codes - 1} more` : ''}: already a code of item ${itemId} in sale ${saleId}`,
    ),
  ];
}

const summary = ({ received, added, duplicates, invalid }: Imported, ms: number): string =>
  `${received} received: ${added} added, ${duplicates} duplicates, ${invalid} invalid; ${(ms / 1_000).toFixed(1)} s`;

import type { Call, Result, Screen } from '../command/command.js';
import { pause } from '../command/pause.js';
import { Failure } from '../failure.js';
import { jsonText, plainText } from './plain-text.js';

/** The state of what a command watches, at one time. */
export interface Look {
  /** Printed with `--json`, one object per line. */
  readonly value: unknown;
  /** Printed if the output is a file or a pipe. */
  readonly line: string;
  /** Printed on a terminal with this width. */
  readonly frame: (columns: number) => string[];
  /** Whether the state is final, so that watching ends. */
  readonly over: boolean;
}

/** Reads and prints the state again and again, until it is final. On a terminal, each output replaces the previous one. */
export async function watch(
  { json, screen, stop }: Pick<Call, 'json' | 'screen' | 'stop'>,
  { everySeconds, looksMax = Number.POSITIVE_INFINITY }: { everySeconds: number; looksMax?: number },
  look: () => Promise<Look>,
): Promise<Result> {
  const show = printer(screen, json);
  for (let looks = 1; ; looks++) {
    let over = false;
    try {
      const found = await look();
      show(found);
      over = found.over;
    } catch (error) {
      // Retries if the gateway does not answer, as during a restart. Refusals are final.
      if (!(error instanceof Failure) || error.ending !== 'unknown' || looks >= looksMax) throw error;
      show(error);
    }
    if (over || looks >= looksMax) return { value: undefined, lines: [] };
    await pause(everySeconds * 1_000, stop);
    if (stop.aborted) return { value: undefined, lines: [], ending: 'interrupted' };
  }
}

function printer(screen: Screen, json: boolean): (look: Look | Failure) => void {
  let drawn = 0;
  return (look) => {
    if (look instanceof Failure) {
      screen.print(
        json ? jsonText({ error: { ending: look.ending, message: look.message } }, 0) : `${plainText(look.message)}\n`,
      );
      drawn = 0;
    } else if (json) screen.print(jsonText(look.value, 0));
    else if (screen.columns === null) screen.print(`${plainText(look.line)}\n`);
    else {
      const lines = look.frame(screen.columns).map(plainText);
      screen.print(`${drawn > 0 ? `\u001b[${drawn}A` : ''}${lines.map((line) => `\u001b[2K${line}\n`).join('')}`);
      drawn = lines.length;
    }
  };
}

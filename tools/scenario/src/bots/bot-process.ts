import type { BotScene } from './bot-requests.js';
import { BotSender, type BotCounts, type BotPace, type HoarderResponse } from './bot-sender.js';

/**
 * Messages from the player to the bot process: `begin` once, then any number of `loot` (stolen entry tokens) and `honest`
 * (requests of real buyers so far), then `end`.
 */
export type ToBots =
  | { begin: { scene: BotScene; pace: BotPace } }
  | { loot: [account: string, entryToken: string][] }
  | { honest: number }
  | { end: true };

/** Messages from the bot process; `counts` is the last. */
export type FromBots = { hoarder: HoarderResponse } | { counts: BotCounts };

/** Runs the bot process until the player sends `end`, or the player itself ends. */
export async function runBots(stop: AbortSignal): Promise<void> {
  const send = (message: FromBots): Promise<void> =>
    new Promise((resolve) => (process.connected ? process.send!(message, () => resolve()) : resolve()));
  let sender: BotSender | undefined;
  await new Promise<void>((resolve) => {
    process.on('disconnect', resolve);
    stop.addEventListener('abort', () => resolve(), { once: true });
    process.on('message', (message: ToBots) => {
      if ('begin' in message)
        sender ??= new BotSender(message.begin.scene, message.begin.pace, (hoarder) => void send({ hoarder }));
      else if ('loot' in message) for (const [account, token] of message.loot) sender?.entryTokens.set(account, token);
      else if ('honest' in message) {
        if (sender) sender.honest = message.honest;
      } else resolve();
    });
  });
  await sender?.end();
  if (sender) await send({ counts: sender.counts });
  if (process.connected) process.disconnect?.();
}

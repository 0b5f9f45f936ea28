import { runBots } from '@floodgate/scenario/bots/bot-process.js';
import type { CommandContext } from './command.js';

/** Internal: a scenario starts this command as a child process for its bots. */
export async function botsCommand({ stop }: CommandContext): Promise<number> {
  if (!process.send) throw new Error('bots come only with a scenario: npm start -- --scenario bots');
  await runBots(stop);
  return 0;
}

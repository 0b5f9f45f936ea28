import { command, type Command } from '../command/command.js';
import { usageFailure } from '../failure.js';
import { completionScript, isShell, shells } from './completion-script.js';

/** @param all all commands, this one included */
export const completionCommands = (all: () => readonly Command[]): readonly Command[] => [
  command({
    name: 'completion',
    about: 'print a completion script for your shell',
    details: ['Load it with `source <(npx floodgate completion bash)`.'],
    offline: true,
    parameters: [{ name: 'shell', about: shells.join(' or '), choices: shells }],
    async run({ args: [shell] }) {
      if (!isShell(shell)) throw usageFailure(`completion is only available for ${shells.join(' and ')}`);
      const script = completionScript(shell, all());
      return { value: { shell, script }, lines: script.split('\n') };
    },
  }),
];

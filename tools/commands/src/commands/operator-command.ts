import { runCommand, type Outcome } from '@floodgate/cli/run-cli.js';
import type { CliConfig } from '@floodgate/cli/config.js';
import { localConnection } from '@floodgate/cli/gateway/local-platform.js';
import { loadToolsConfig } from '@floodgate/local-platform/config.js';
import { floodgateDir, runFilePath } from '@floodgate/local-platform/supervisor/clone-platform.js';
import { Ownership } from '@floodgate/local-platform/supervisor/ownership.js';
import { readRunFile, type RunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import type { CommandContext } from './command.js';

/** The running platform of this clone. @throws a one-sentence error if there is none */
export function runningPlatform(): RunFile {
  const run = new Ownership(floodgateDir()).current() ? readRunFile(runFilePath()) : null;
  if (!run)
    throw new Error(`the platform is not up: start it with \`${loadToolsConfig().FLOODGATE_CALL} up\`, then ask again`);
  return run;
}

const noAddress = { url: undefined, token: undefined, tokenFile: undefined };

/** The settings for the running platform of this clone. @throws a one-sentence error if there is none */
export function cloneConfig(): CliConfig {
  const { gatewayUrl, jwtSecret } = runningPlatform();
  return { ...noAddress, local: localConnection(gatewayUrl, jwtSecret) };
}

/**
 * Runs an operator's command, by default on the running platform of this clone. The `npm` scripts have other exit codes, on which
 * programs rely, so the caller translates the outcome.
 */
export async function runOperatorCommand(
  argv: readonly string[],
  { note, stop }: Pick<CommandContext, 'note' | 'stop'>,
  config = argv[1] === 'verify' ? { ...noAddress, local: null } : cloneConfig(),
): Promise<Outcome> {
  const isJson = argv.includes('--json');
  return await runCommand(argv, {
    config,
    // One line, because programs read the last one.
    out: (text) => note(isJson ? JSON.stringify(JSON.parse(text)) : text.trimEnd()),
    err: (text) => note(text.trimEnd()),
    columns: null,
    ask: null,
    stop,
  });
}

import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';

import { environmentWithoutLaunchers, loadToolsConfig, repositoryRoot } from '@floodgate/local-platform/config.js';
import { ClonePlatform, floodgateDir, runFilePath } from '@floodgate/local-platform/supervisor/clone-platform.js';
import { exposure, readReach, type Reach } from '@floodgate/local-platform/supervisor/reach.js';
import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import { aborted, type CommandContext } from './command.js';

const callOf = (command: string): string => `\`${loadToolsConfig().FLOODGATE_CALL} ${command}\``;
export const alreadyUp = (): string => `a platform of this folder is already up: stop it with ${callOf('down')}`;

/** Messages from a detached supervisor to the command that waits for it. */
type Message = { readonly note: string } | { readonly ready: true } | { readonly failed: string };

interface UpOptions {
  readonly observe: boolean;
  /** Alipay and WeChat Pay, as the sandbox fakes them. */
  readonly wallets: boolean;
  readonly reach: Reach;
}

/** Runs the platform without a scenario. Its data is kept after `down`. */
export async function upCommand(context: CommandContext): Promise<number> {
  const { values } = parseArgs({
    args: [...context.args],
    options: {
      detach: { type: 'boolean' },
      supervise: { type: 'boolean' },
      observe: { type: 'boolean', default: false },
      wallets: { type: 'boolean', default: false },
      host: { type: 'string' },
      cors: { type: 'string', multiple: true },
    },
  });
  const options = { observe: values.observe, wallets: values.wallets, reach: readReach(values.host, values.cors) };
  if (values.detach) return await detach(context, options);
  return await (values.supervise ? superviseDetached(context, options) : supervise(context, options, () => undefined));
}

/** Prints the addresses of a platform. */
function describe(run: RunFile, note: (line: string) => void): void {
  note(
    `storefront ${run.gatewayUrl}/ · console ${run.gatewayUrl}/console/ · API ${run.gatewayUrl}/docs · sandbox payment provider ${run.sandboxPayment.url}`,
  );
  note(`pipeline ${run.gatewayUrl}/console/#/pipeline shows operators what is working, and what isn't`);
  if (run.secondSandboxPayment) note(`a second payment provider, sandbox-2, is at ${run.secondSandboxPayment.url}`);
  if (run.mailbox) note(`mailbox ${run.mailbox.url}/ shows login codes and order emails`);
  note(`everything else is in ${path.relative(process.cwd(), runFilePath()) || runFilePath()}`);
}

/** Runs the platform until `stop`. */
export async function supervise(
  { note, stop, hurry }: CommandContext,
  { observe, wallets, reach }: UpOptions,
  onReady: () => Promise<void> | void,
): Promise<number> {
  const clone = new ClonePlatform();
  if (clone.claim() === 'taken') throw new Error(alreadyUp());
  hurry.addEventListener('abort', () => clone.killNow(), { once: true });
  try {
    const starting = clone.start(floodgateDir(), note, reach, { isObserved: observe, wallets });
    await Promise.race([starting, aborted(stop)]);
    if (!stop.aborted) {
      const platform = await starting;
      note('the platform is up');
      describe(platform.run, note);
      const exposed = exposure(reach, Number(new URL(platform.run.gatewayUrl).port));
      if (exposed !== null) note(exposed);
      if (observe) await clone.observe(floodgateDir(), note);
      await onReady();
      await aborted(stop);
    }
    note('stopping');
    return 0;
  } finally {
    await clone.stop();
    note('everything is stopped');
  }
}

/** The supervisor of `up --detach`. Until it is ready it ends with the waiting command; afterwards it runs independently. */
async function superviseDetached(context: CommandContext, options: UpOptions): Promise<number> {
  const send = (message: Message): void => {
    if (process.connected) process.send?.(message);
  };
  const parentEnded = new AbortController();
  const onDisconnect = (): void => parentEnded.abort();
  process.once('disconnect', onDisconnect);
  const note = (line: string): void => {
    context.note(line);
    send({ note: line });
  };
  try {
    return await supervise(
      { ...context, note, stop: AbortSignal.any([context.stop, parentEnded.signal]) },
      options,
      () => {
        process.off('disconnect', onDisconnect);
        send({ ready: true });
      },
    );
  } catch (error) {
    send({ failed: (error as Error).message });
    throw error;
  } finally {
    if (process.connected) process.disconnect?.();
  }
}

/** Starts the supervisor in its own session, and returns when every service is ready. */
async function detach({ note, stop }: CommandContext, { observe, wallets, reach }: UpOptions): Promise<number> {
  mkdirSync(floodgateDir(), { recursive: true, mode: 0o700 });
  const logFile = path.join(floodgateDir(), 'supervisor.log');
  const log = openSync(logFile, 'w', 0o600);
  const main = path.join(repositoryRoot(), 'dist', 'tools', 'main.js');
  const given = [
    ...(observe ? ['--observe'] : []),
    ...(wallets ? ['--wallets'] : []),
    '--host',
    reach.host,
    ...reach.origins.flatMap((one) => ['--cors', one]),
  ];
  const child = spawn(process.execPath, [main, 'up', '--supervise', ...given], {
    detached: true,
    cwd: repositoryRoot(),
    env: environmentWithoutLaunchers(),
    stdio: ['ignore', log, log, 'ipc'],
  });
  closeSync(log);
  stop.addEventListener('abort', () => child.kill('SIGTERM'), { once: true });

  return await new Promise<number>((resolve, reject) => {
    let failure = `the supervisor exited during startup; see ${logFile}`;
    child.on('message', (message: Message) => {
      if ('note' in message) note(message.note);
      else if ('failed' in message) failure = message.failed;
      else {
        child.removeAllListeners('exit');
        child.disconnect();
        child.unref();
        note(`detached: stop it with ${callOf('down')}; logs are in ${path.relative(process.cwd(), logFile)}`);
        resolve(0);
      }
    });
    child.once('error', reject);
    child.once('exit', () => (stop.aborted ? resolve(130) : reject(new Error(failure))));
  });
}

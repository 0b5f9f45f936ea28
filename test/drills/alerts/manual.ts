import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { root } from '../../deploy/manifests.js';
import { commandsOf, scriptsOf } from '../../deploy/page-commands.js';
import type { Api } from '../../support/api.js';

const scripts = scriptsOf('docs/operate/deploy.md');
const scriptOf = (...headings: string[]): string => headings.flatMap((heading) => scripts[heading]!).join('');

/** The properties that the commands of docs/operate/deploy.md write into the secret store. */
export function storedSecrets(chatUrl: string): Record<string, string> {
  const stored = commandsOf(scriptOf('A large production', '4. Secrets'), chatUrl).filter(
    ({ program }) => program === 'aws',
  );
  return Object.assign({}, ...stored.map(({ args }) => JSON.parse(args.at(-1)!) as object)) as Record<string, string>;
}

/**
 * Runs the steps of docs/operate/deploy.md that follow the start, in one shell and with the real programs. Only the addresses differ, and
 * `kubectl exec` runs its command on this machine.
 * @returns their output
 */
export async function runLastSteps(api: Api, alertmanagerUrl: string, chatUrl: string): Promise<string> {
  const kubectl = 'kubectl() { while [ "$1" != -- ]; do shift; done; "${@:2}"; }\n';
  const script = scriptOf('A large production', '6. Alerts', '7. The first sale')
    .replace('https://operators.example.com', api.run.gatewayUrl)
    .replace('http://localhost:9093', alertmanagerUrl);
  const env = {
    PATH: process.env['PATH'],
    HOME: process.env['HOME'],
    // npx must find the command in the clone.
    npm_config_offline: 'true',
    CHAT_URL: chatUrl,
    OPERATOR_TOKEN: api.as('olga', 'operator'),
    APPROVER_TOKEN: api.as('anna', 'approver', 'operator'),
    MERCHANT_ID: 'mugs',
    MERCHANT_TOKEN: api.as('mugs', 'merchant'),
  };
  const { stdout } = await promisify(execFile)('bash', ['-euo', 'pipefail', '-c', kubectl + script], {
    cwd: root,
    env,
  });
  return stdout;
}

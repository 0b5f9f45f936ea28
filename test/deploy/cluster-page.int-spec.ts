import { describe, expect, it } from '@jest/globals';
import { commandsOf, scriptsOf, type Command } from './page-commands.js';
import { FakeCluster } from './fake-cluster.js';
import { envOf, named, readManifests } from './manifests.js';

const scripts = scriptsOf('docs/operate/deploy.md');
const headings = [
  'A large production',
  '1. Operators',
  '2. Images',
  '3. Values',
  '4. Secrets',
  '5. Start',
  '6. Alerts',
  '7. The first sale',
];
const large = headings.flatMap((heading) => scripts[heading]!);
const paths: Record<string, Command[]> = {
  prod: commandsOf(large.join('')),
  staging: commandsOf(['environment=staging namespace=floodgate-staging\n', ...large.slice(1)].join('')),
  small: commandsOf(scripts['A small production']![0]!),
  'small-mail': commandsOf(
    [
      'helm install kube-prometheus-stack oci://charts/kube-prometheus-stack; kubectl -n monitoring wait\n',
      scripts['A small production']![0]!.split('kubectl apply')[0],
      ...scripts['Small, with login by mail and alerts']!,
    ].join(''),
  ),
  dev: commandsOf([scripts['1. Operators']![0], ...scripts['A test installation']!].join('')),
};

function errorsOf(commands: Command[]): string[] {
  const cluster = new FakeCluster();
  for (const command of commands) cluster.run(command);
  return cluster.errors;
}
const textOf = ({ program, args }: Command): string =>
  [program, ...args]
    .join(' ')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[0-9a-f]{48}/g, 'RANDOM');

describe('the commands of docs/operate/deploy.md', () => {
  it.each(Object.keys(paths))('install %s: everything exists before it is needed', (environment) => {
    const commands = paths[environment]!;
    expect(errorsOf(commands)).toEqual([]);
    expect(commands.map(textOf)).toContain(`kubectl apply -k k8s/overlays/${environment}`);
  });

  it('install the small production in at most eight commands', () => {
    expect(paths['small']!.length).toBeLessThanOrEqual(8);
  });
});

it("buyers with a shop's own tokens get mails also without an identity provider", () => {
  const gateway = named(readManifests('small-mail'), 'Deployment/gateway').spec.template.spec.containers[0];
  expect(envOf(gateway)).toMatchObject({ JWT_MAIL_CLAIM: 'email' });
  expect(envOf(gateway)).not.toHaveProperty('JWKS_URL');
});

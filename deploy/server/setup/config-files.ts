import { readdirSync, readFileSync } from 'node:fs';
import { totalmem } from 'node:os';
import path from 'node:path';

import { withProxyMemory } from './proxy-memory.ts';
import { hasMailServer, providersOf, questions, type Answers } from './questions.ts';

const deploy = path.resolve(import.meta.dirname, '../..');
const read = (name: string): string => readFileSync(path.join(deploy, name), 'utf8');
const lines = (...texts: string[]): string => `${texts.join('\n')}\n`;

/** The files that belong to a version, by their paths in the installation. Each setup and each update writes them again. */
export function configFiles(answers: Answers): Record<string, string> {
  const hasSandbox = providersOf(answers).includes('sandbox');
  return {
    'floodgate-server': read('server/floodgate-server'),
    'compose.yaml': withProxyMemory(read('server/compose.yaml'), totalmem()),
    ...copies('server/config', 'config'),
    ...copies('prometheus/rules', 'config/prometheus/rules'),
    // Alerts and the doctor name these pages.
    ...copies('../docs/runbooks', 'docs/runbooks'),
    ...copies('../docs/operate', 'docs/operate'),
    ...copies('../docs/build', 'docs/build'),
    'config/redis.conf': read('redis/redis.conf'),
    'config/prometheus/prometheus.yaml':
      read('prometheus/prometheus.yaml') +
      lines(
        "  - { job_name: backup, metrics_path: /backup.txt, static_configs: [{ targets: ['proxy:9180'] }] }",
        "  - { job_name: edge, static_configs: [{ targets: ['proxy:9180'] }] }",
      ),
    'config/alertmanager/alertmanager.yaml': alertmanagerConfig(answers),
    'config/owner-channel': lines(`mailto:${answers['OWNER_MAIL']!}`),
    'config/payments.env': paymentSettings(answers),
    'config/proxy/floodgate.conf.template': read('nginx/floodgate.conf.template'),
    'config/proxy/floodgate/routes.conf': lines(
      '# Paths that do not lead to the gateway.',
      ...(hasSandbox ? ['location /checkout/ { set $sandbox sandbox-payment:8081; proxy_pass http://$sandbox; }'] : []),
    ),
  };
}

/** Port 465 begins with TLS, and all others need STARTTLS. Alertmanager decides in the same way. */
export function smtpUrl({ MAIL_SERVER: server = '', MAIL_USER: user, MAIL_PASSWORD: password = '' }: Answers): string {
  const login = user ? `${encodeURIComponent(user)}:${encodeURIComponent(password)}@` : '';
  return `${beginsWithTls(server) ? 'smtps' : 'smtp'}://${login}${server}`;
}

const beginsWithTls = (server: string): boolean => server.endsWith(':465');

function copies(from: string, to: string): Record<string, string> {
  const folder = path.join(deploy, from);
  const names = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)));
  return Object.fromEntries(names.map((name) => [path.join(to, name), read(path.join(from, name))]));
}

/** The settings of the chosen providers. Only the order service gets them. */
function paymentSettings(answers: Answers): string {
  const providers = providersOf(answers);
  const fromFile = (name: string): string => `${name}_FILE=/run/payments/${name}`;
  const asked = questions.filter(({ folder, isNeeded }) => folder === 'payments' && isNeeded?.(answers));
  const sandbox = [
    'SANDBOX_URL=http://sandbox-payment:8081',
    'CALLBACK_URL=http://gateway:8080/v1/payments/callbacks/sandbox',
    fromFile('SANDBOX_API_KEY'),
    fromFile('SANDBOX_WEBHOOK_SECRET'),
  ];
  return lines(
    ...asked.map(({ name }) => fromFile(name)),
    ...(providers.includes('stripe') ? [`STRIPE_RETURN_URL="https://${answers['SHOP_HOST']!}/#/orders"`] : []),
    ...(providers.includes('sandbox') ? sandbox : []),
  );
}

/** The routes of all installations. The alerts that notification cannot deliver go to the owner's mailbox, instead of a chat. */
function alertmanagerConfig(answers: Answers): string {
  const { OWNER_MAIL, MAIL_FROM, MAIL_SERVER = '', MAIL_USER, SHOP_HOST } = answers;
  const [routes = ''] = read('alertmanager/alertmanager.yaml').split(/^(?: {2}#.*\n)* {2}- name: chat$/m);
  const mail = {
    to: OWNER_MAIL,
    from: /[^<>]+(?=>?$)/.exec(MAIL_FROM ?? '')?.[0],
    smarthost: MAIL_SERVER,
    hello: SHOP_HOST,
    require_tls: !beginsWithTls(MAIL_SERVER),
    ...(MAIL_USER ? { auth_username: MAIL_USER, auth_password_file: '/run/secrets/MAIL_PASSWORD' } : {}),
    send_resolved: true,
    headers: {
      Subject:
        '{{ if eq .Status "firing" }}FIRING {{ .CommonLabels.severity }}{{ else }}resolved{{ end }}: {{ .GroupLabels.alertname }}',
    },
    html: '',
    text: '{{ range .Alerts }}{{ .Annotations.summary }}\n{{ end }}\n{{ .CommonAnnotations.runbook }}',
  };
  return (
    routes.replaceAll('receiver: chat', 'receiver: owner') +
    lines('  - name: owner', `    email_configs: ${JSON.stringify(hasMailServer(answers) ? [mail] : [])}`)
  );
}

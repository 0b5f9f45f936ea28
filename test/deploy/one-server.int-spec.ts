import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir, totalmem } from 'node:os';
import path from 'node:path';
import { parseEnv } from 'node:util';

import { loadConfig, newFakeKeys, walletSettingsFor } from '@floodgate/platform';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { parse } from 'yaml';

import { proxyMemoryMb } from '../../deploy/server/setup/proxy-memory.js';
import { appNames, keysOf, schemas } from './environment.js';
import { root, type Manifest } from './manifests.js';

// The drill `one-server` runs the installation. These tests check what its setup writes.
const compose = parse(readFileSync(path.join(root, 'deploy/server/compose.yaml'), 'utf8'), { merge: true });
const services = Object.entries<Manifest>(compose.services);
const responses = [
  ...['--host', 'Shop.Example.com', '--owner', 'ann@example.com', '--mail-server', 'mail.example.com:465'],
  ...['--mail-user', 'sales@example.com', '--mail-from', "Ann's Shop <sales@example.com>", '--payments', 'stripe'],
];
const secrets = {
  MAIL_PASSWORD: 'p#ss@ word',
  STRIPE_SECRET_KEY: 'sk_live_q7Hk2ZpX9vLw4NbT8sRd3YcM',
  STRIPE_WEBHOOK_SECRET: 'whsec_q7Hk2ZpX9vLw4NbT8sRd3YcMf6',
};

let folder: string;
beforeEach(() => void (folder = mkdtempSync(path.join(tmpdir(), 'floodgate-server-'))));
afterEach(() => rmSync(folder, { recursive: true }));

const inside = (name: string): string => path.join(folder, name);
const read = (name: string): string => readFileSync(inside(name), 'utf8');

/** @returns its errors */
function setUp(args: readonly string[], env: Record<string, string> = {}): string {
  const program = [path.join(root, 'deploy/server/setup/main.ts'), 'floodgate:1', '--folder', folder];
  const { status, stderr } = spawnSync(process.execPath, [...program, ...args], { env, encoding: 'utf8' });
  expect(status).toBe(stderr === '' ? 0 : 1);
  return stderr;
}

/** The configuration that a service reads in its container. @throws if the service would refuse it */
function configOf(name: string): Record<string, unknown> {
  const { env_file: files, environment, secrets: mounted } = compose.services[name];
  const settings = parseEnv(read('.env'));
  const given = Object.entries<string>({ ...parseEnv(files.map(read).join('\n')), ...environment });
  const outside = (value: string): string =>
    value
      .replace(/^\$\{(\w+):\+(.*)\}$/, (_whole, variable: string, ifSet: string) => (settings[variable] ? ifSet : ''))
      .replaceAll(
        /\$\{(\w+)(?::-(\w+))?\}/g,
        (_whole, variable: string, fallback: string) => settings[variable] ?? fallback,
      )
      .replace(/^\/run\/payments\//, inside('secrets/payments/'))
      .replace(/^\/run\/secrets\/(.*)/, (whole, secret: string) =>
        mounted.includes(secret) ? inside(compose.secrets[secret].file) : whole,
      );
  return loadConfig(schemas[name], Object.fromEntries(given.map(([key, value]) => [key, outside(value)])));
}

describe('the setup for one server', () => {
  it('writes the runbook of each alert', () => {
    expect(setUp(responses, secrets)).toBe('');
    const rules = readdirSync(inside('config/prometheus/rules')).map((name) => read(`config/prometheus/rules/${name}`));
    for (const page of rules.join().match(/docs\/\S+\.md/g)!) expect(read(page)).toMatch(/^# /);
  });

  it("makes Prometheus scrape the proxy's metrics, under the job that the alerts expect", () => {
    expect(setUp(responses, secrets)).toBe('');
    const { scrape_configs: jobs } = parse(read('config/prometheus/prometheus.yaml'));
    const [, job] = /job="(\w+)"/.exec(read('config/prometheus/rules/edge.yaml'))!;
    const [, port] = /listen (\d+);[^}]*include metrics.conf/.exec(read('config/proxy/nginx.conf'))!;
    expect(jobs).toContainEqual({ job_name: job, static_configs: [{ targets: [`proxy:${port}`] }] });
  });

  it('writes settings that every service accepts in production, and that only root can read', () => {
    const wallets = walletSettingsFor(newFakeKeys(), { sandboxUrl: 'http://sandbox', publicUrl: 'https://shop' });
    const [serial, key] = wallets['WECHAT_PAY_PRIVATE_KEY']!.split(':');
    writeFileSync(inside('key.pem'), key!);
    const wechat = {
      WECHAT_PAY_PRIVATE_KEY: `${serial!}:@key.pem`,
      WECHAT_PAY_APP_SECRET: '0123456789abcdef'.repeat(2),
    };
    const env = { ...wallets, ...secrets, ...wechat };
    expect(setUp([...responses, '--payments', 'stripe,alipay,wechat-pay,sandbox', '--test-payments'], env)).toBe('');
    for (const app of appNames) expect(configOf(app)).toMatchObject({ NODE_ENV: 'production' });
    expect(configOf('gateway')).toMatchObject({ PUBLIC_URL: 'https://shop.example.com', DEV_LOGIN: false });
    expect(configOf('gateway')).toMatchObject({ JWT_MAIL_CLAIM: 'email' });
    expect(configOf('notification')).toMatchObject({
      BUYER_MAIL: '{mail}',
      SMTP_URL: 'smtps://sales%40example.com:p%23ss%40%20word@mail.example.com:465',
      MAIL_FROM: { name: "Ann's Shop", address: 'sales@example.com' },
    });
    expect(Object.keys(configOf('order'))).toEqual(
      expect.arrayContaining(['STRIPE_SECRET_KEY', 'ALIPAY_APP_ID', 'WECHAT_PAY_APP_ID', 'SANDBOX_URL']),
    );
    const { receivers } = parse(read('config/alertmanager/alertmanager.yaml'));
    expect(receivers.slice(3)).toMatchObject([
      { name: 'owner', email_configs: [{ to: 'ann@example.com', from: 'sales@example.com', require_tls: false }] },
    ]);
    for (const name of ['.env', 'secrets', 'data', 'backups']) expect(statSync(inside(name)).mode & 0o077).toBe(0);
  });

  it.each([
    ['', /^4\.2\./],
    ['RABBITMQ_VERSION=4.3.0', /^4\.3\.[1-9]/],
    ['RABBITMQ_VERSION=4.3.100', /^4\.3\.100$/],
    ['RABBITMQ_VERSION=9.0.0', /^9\.0\.0$/],
  ])('installs the newest RabbitMQ, but gives existing data only newer patches: "%s"', (line, expected) => {
    const version = (): string | undefined => parseEnv(read('.env'))['RABBITMQ_VERSION'];
    setUp(responses, secrets);
    expect(version()).toBe(read('config/rabbitmq-versions').trim().split('\n').at(-1));

    writeFileSync(inside('.env'), read('.env').replace(/^RABBITMQ_VERSION=.*/m, line));
    writeFileSync(inside('data/rabbitmq'), '');
    setUp([]);
    expect(version()).toMatch(expected);
  });

  it('needs neither a payment provider nor email, and can add email later', () => {
    const bare = [
      '--host',
      'shop.example.com',
      '--owner',
      'ann@example.com',
      '--mail-server',
      'none',
      '--payments',
      'none',
    ];
    expect(setUp(bare)).toBe('');
    for (const app of appNames.filter((name) => name !== 'sandbox-payment'))
      expect(configOf(app)).toMatchObject({ NODE_ENV: 'production' });
    expect(configOf('notification')).not.toHaveProperty('SMTP_URL');
    expect(configOf('gateway')).toMatchObject({ STAFF_MAIL_LOGIN: false });
    expect(configOf('gateway')).not.toHaveProperty('MAIL_LOGIN_SECRET');

    expect(setUp(responses, secrets)).toBe('');
    expect(configOf('notification')).toMatchObject({ BUYER_MAIL: '{mail}', SMTP_URL: expect.any(String) });
    expect(configOf('gateway')).toMatchObject({ STAFF_MAIL_LOGIN: true, MAIL_LOGIN_SECRET: expect.anything() });
  });

  it('names all wrong answers, and writes nothing', () => {
    const wrong = ['--host', 'https://shop.example.com', '--mail-server', 'mail', '--mail-from', '$USER <a@b.example>'];
    expect(setUp([...responses, ...wrong]).match(/(?<=^ {2}).*?(?= must| is)/gm)).toEqual([
      '--host',
      '--mail-server',
      'the variable MAIL_PASSWORD',
      '--mail-from',
      'the variable STRIPE_SECRET_KEY',
      'the variable STRIPE_WEBHOOK_SECRET',
    ]);
    expect(readdirSync(folder)).toEqual([]);
  });

  it('refuses test payments that were not asked for', () => {
    const testKey = { ...secrets, STRIPE_SECRET_KEY: secrets.STRIPE_SECRET_KEY.replace('live', 'test') };
    expect(setUp(responses, testKey)).toContain("Stripe's key is a test key");
    expect(setUp([...responses, '--payments', 'sandbox'], secrets)).toContain('sandbox is a fake');
    expect(readdirSync(folder)).toEqual([]);
  });

  it('explains how to go live after a trial', () => {
    const testKey = { ...secrets, STRIPE_SECRET_KEY: secrets.STRIPE_SECRET_KEY.replace('live', 'test') };
    expect(setUp([...responses, '--test-payments'], testKey)).toBe('');
    expect(setUp(['--no-test-payments'])).toMatch(/To go live.*STRIPE_SECRET_KEY/s);
    expect(setUp(['--no-test-payments'], secrets)).toBe('');
    expect(configOf('order')).toMatchObject({ TEST_PAYMENTS: false });
  });

  it("adds the shop's secret to an earlier installation, once, and changes no other", () => {
    setUp(responses, secrets);
    const before = configOf('gateway');
    writeFileSync(inside('data/postgres'), '');
    rmSync(inside('secrets/SHOP_LOGIN_SECRET'));
    expect(setUp([])).toBe('');
    const added = read('secrets/SHOP_LOGIN_SECRET');
    expect(setUp([])).toBe('');
    expect(configOf('gateway')).toEqual({ ...before, SHOP_LOGIN_SECRET: [added] });
  });

  it("keeps the secrets and the user's settings when it runs again, and never replaces a lost key of stored data", () => {
    setUp(responses, secrets);
    appendFileSync(inside('.env'), '# Mine.\nBUYER_TIME_ZONE=Europe/Berlin\n');
    const settings = read('.env');
    const order = configOf('order');
    expect(order).toMatchObject({ TEST_PAYMENTS: false });
    expect(setUp(['--owner', 'bo@example.com'])).toBe('');
    expect([read('.env'), configOf('order')]).toEqual([settings.replace('ann@', 'bo@'), order]);

    writeFileSync(inside('data/postgres'), '');
    rmSync(inside('secrets/CODE_KEYS'));
    expect(setUp([])).toContain('the data needs these lost files: secrets/CODE_KEYS');
  });
});

describe('the Compose file for one server', () => {
  it('gives the services only variables that they read', () => {
    const unread = appNames.flatMap((app) =>
      Object.keys(compose.services[app].environment).filter(
        (key) => ![key, key.replace(/_FILE$/, '')].some((name) => keysOf(schemas[app]).includes(name)),
      ),
    );
    // The image's entry point reads this one.
    expect(new Set(unread)).toEqual(new Set(['SEMI_SPACE_MB']));
  });

  it("publishes only the proxy's ports, and keeps the servers from the proxy and the internet", () => {
    expect(services.filter(([, { ports }]) => ports).map(([name]) => name)).toEqual(['proxy']);
    expect(compose.networks.inside).toEqual({ internal: true });
    expect(compose.services.proxy.networks).not.toContain('inside');
    for (const name of ['postgres', 'redis', 'rabbitmq']) expect(compose.services[name].networks).toEqual(['inside']);
  });

  it("gives the proxy a share of the server's memory", () => {
    expect([2e9, 4e9, 8e9, 64e9].map(proxyMemoryMb)).toEqual([512, 1_856, 3_776, 8_192]);
    expect(compose.services.proxy.mem_limit).toBe(`${proxyMemoryMb(4e9)}m`);
    expect(setUp(responses, secrets)).toBe('');
    expect(parse(read('compose.yaml'), { merge: true }).services).toEqual({
      ...compose.services,
      proxy: { ...compose.services.proxy, mem_limit: `${proxyMemoryMb(totalmem())}m` },
    });
  });

  it('has memory limits that fit 4 GB together with the smallest proxy', () => {
    const limits = services
      .filter(([name, { profiles }]) => !profiles && name !== 'proxy')
      .map(([, one]) => /^(\d+)m$/.exec(one.mem_limit)![1]);
    expect(limits.reduce((sum, limit) => sum + Number(limit), proxyMemoryMb(0)) * 2 ** 20).toBeLessThan(4e9);
  });
});

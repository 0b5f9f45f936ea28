import { isIP } from 'node:net';
import { worstResult, type Finding } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { integer } from '../command/options.js';
import { Failure, usageFailure } from '../failure.js';
import type { Gateway } from '../gateway/gateway.client.js';
import { parseBackupTime } from './backup.js';
import { examine } from './examine.js';
import { reportLines } from './report-text.js';
import { tryPayment } from './test-payment.js';

export const doctorCommands: readonly Command[] = [
  command({
    name: 'doctor',
    about: 'check an installation and suggest fixes; exit 1 if a check fails',
    details: [
      'Checks the servers, `PUBLIC_URL` and its certificate and proxy, email, login, the beacon and witness, payment providers, alerts and the last backup. Run it from a machine that reaches the shop the way buyers do.',
      "The latest result appears in the console and in each sale's preflight checks. See docs/operate/health.md#check-an-installation.",
    ],
    operation: 'saveDoctorReport',
    options: [
      {
        flags: '--last-backup <time>',
        about: 'the time of the latest backup, such as 2030-01-31T03:00:00Z, or "none"',
        parse: parseBackupTime,
      },
      {
        flags: '--pay <provider>',
        about: 'also make a real payment for the minimum amount, wait for its webhook and refund it',
      },
      { flags: '--currency <code>', about: "the test payment's currency (default: EUR or CNY)", parse: parseCurrency },
      {
        flags: '--wait <seconds>',
        about: 'how long to wait for the webhook and refund after you pay',
        parse: integer('--wait', 1, 3_600),
        default: 120,
      },
      {
        flags: '--dns-server <address>',
        about: "the DNS server for SPF and DMARC lookups (default: this machine's)",
        parse: parseDnsServer,
      },
      {
        flags: '--return-path <domain>',
        about: "the Return-Path domain of a delivered email, for the SPF check (default: the sender's domain)",
        parse: parseReturnPath,
      },
      {
        flags: '--on-server',
        about: "expect a private client address, because you are running on the shop's own server",
      },
    ],
    async run({ gateway, options, stop, screen, json }) {
      const { pay: provider, currency, wait } = options;
      if (currency !== undefined && provider === undefined) throw usageFailure('--currency needs --pay');
      const findings = await examine(gateway, options, stop);
      if (provider !== undefined) {
        // Programs need the address too, so they get it as a line of its own before the report.
        const print = (text: string): void => screen.print(text);
        findings.push(await tryPayment(gateway, { provider, currency, waitMs: wait * 1_000, json, print }, stop));
      }
      const result = worstResult(findings);
      const isSaved = await save(gateway, findings);
      return {
        value: { result, findings, isSaved },
        lines: reportLines(findings, isSaved),
        ending: result === 'failed' ? 'refused' : 'done',
      };
    },
  }),
];

/** The findings matter most when the platform is too broken to store them. */
async function save(gateway: Gateway, findings: Finding[]): Promise<boolean> {
  try {
    await gateway.call('saveDoctorReport', { body: { findings } });
    return true;
  } catch (error) {
    if (error instanceof Failure && error.ending !== 'interrupted') return false;
    throw error;
  }
}

function parseCurrency(text: string): string {
  if (/^[A-Za-z]{3}$/.test(text)) return text.toUpperCase();
  throw usageFailure('--currency must be a three-letter code, such as USD');
}

function parseReturnPath(text: string): string {
  if (/^[\w-]+(?:\.[\w-]+)+$/.test(text)) return text;
  throw usageFailure('--return-path must be a domain, such as bounces.shop.example');
}

function parseDnsServer(text: string): string {
  const url = URL.parse(`dns://${text}`);
  const isWithPort = url?.host === text && url.port !== '0' && isIP(url.hostname.replace(/^\[|\]$/g, '')) > 0;
  if (isIP(text) > 0 || isWithPort) return text;
  throw usageFailure('--dns-server must be an IP address, with or without a port');
}

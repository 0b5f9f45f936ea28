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
    about: 'check an installation, and say for each failure what to do; exit 1 if a check fails',
    details: [
      'It checks the servers, `PUBLIC_URL` with its certificate and proxy, mail, login, beacon and witness, the payment providers, alerts and the last backup. Run it on a machine that reaches the shop as buyers do.',
      'The console and the checks before a sale show its last result. See docs/operate/doctor.md.',
    ],
    operation: 'saveDoctorReport',
    options: [
      {
        flags: '--last-backup <time>',
        about: 'when the newest backup was made, such as 2030-01-31T03:00:00Z, or "none"',
        parse: parseBackupTime,
      },
      { flags: '--pay <provider>', about: 'also make the smallest real payment, wait for its notice, and refund it' },
      { flags: '--currency <code>', about: 'of that payment; by default EUR, or CNY', parse: parseCurrency },
      {
        flags: '--wait <seconds>',
        about: 'how long notice and refund may take after you have paid',
        parse: integer('--wait', 1, 3_600),
        default: 120,
      },
      {
        flags: '--dns-server <address>',
        about: "for SPF and DMARC, instead of this machine's",
        parse: parseDnsServer,
      },
      {
        flags: '--return-path <domain>',
        about: "for SPF: the domain in the Return-Path of a received mail, instead of the sender's",
        parse: parseReturnPath,
      },
      { flags: '--on-server', about: "the command runs on the shop's own server, so its address is a private one" },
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
  throw usageFailure('--currency must have three letters, such as USD');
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

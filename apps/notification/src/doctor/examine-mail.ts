import { findingsOf, type RequestOf, type Finding } from '@floodgate/contracts';
import { errorText } from '@floodgate/platform';
import { verifyServer } from '../channels/smtp/smtp-client.js';
import { mailOptions, type Config } from '../config.js';
import { Settings } from '../settings.js';

const { ok, warning, failed } = findingsOf('mail-server');

/** By the error codes of Nodemailer. */
const advice: Partial<Record<string, (setting: string) => string>> = {
  EAUTH: (setting) => `Check the username and password in ${setting}. Percent-encode characters such as @, / and #.`,
  ETLS: (setting) => `Use a port with TLS in ${setting}: smtps:// with 465, or smtp:// with 587.`,
};
const usualAdvice = (setting: string): string =>
  `Check the host and port in ${setting}: use 465 for smtps:// and 587 for smtp://. Many hosting providers block these ports by default.`;

/** Logs in at each mail server, without sending a mail. */
export async function examineMail(
  config: Partial<Config>,
  { buyersLogIn, staffLogIn }: RequestOf<'examine-notifications'>,
): Promise<Finding[]> {
  const options = mailOptions(config);
  if (!options) {
    const todo = 'Set SMTP_URL, MAIL_FROM and BUYER_MAIL: see docs/build/mails.md#connect-a-server.';
    return buyersLogIn || staffLogIn
      ? [failed('Email login is on, but no mail server is configured.', todo)]
      : [ok('No mail server is configured, so shops notify their buyers themselves.')];
  }
  const { smtpUrl, bulkSmtpUrl, requireTls } = options;
  const servers = await Promise.all([
    examineServer('SMTP_URL', smtpUrl, requireTls),
    ...(bulkSmtpUrl === undefined ? [] : [examineServer('BULK_SMTP_URL', bulkSmtpUrl, requireTls)]),
  ]);
  return [...servers, ...recipientFindings(config, buyersLogIn)];
}

async function examineServer(setting: string, smtpUrl: string, requireTls: boolean): Promise<Finding> {
  const { host } = new URL(smtpUrl);
  try {
    await verifyServer({ smtpUrl, requireTls });
    return ok(`Connected and logged in to ${host}. Run \`floodgate mails test\` to send a test email.`);
  } catch (error) {
    const adviceFor = advice[(error as { code?: string }).code ?? ''] ?? usualAdvice;
    return failed(`${host} cannot be used (${errorText(error)}).`, adviceFor(setting));
  }
}

function recipientFindings(config: Partial<Config>, buyersLogIn: boolean): Finding[] {
  if (buyersLogIn && !new Settings(config).mailsLogins)
    return [
      failed("Buyers can't log in because login codes aren't being sent.", 'Set BUYER_MAIL to {mail} or {accountId}.'),
    ];
  return config.BUYER_MAIL === undefined ? [warning("Buyers won't receive emails.", 'Set BUYER_MAIL.')] : [];
}

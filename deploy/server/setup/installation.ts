import { randomBytes } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseEnv } from 'node:util';

import { secretFiles } from '../../make-secrets.mjs';
import { configFiles, smtpUrl } from './config-files.ts';
import { hasMailServer, questions, type Answers, type Question } from './questions.ts';

/** An error that the user can correct. It is printed without a stack trace. */
export class SetupError extends Error {}

const envHead = `# Your settings. Every service gets them, so you can add any from docs/reference/settings.md.
# After a change, run: floodgate-server restart
`;

/** Written once. After that, they are the user's. */
const firstSettings: Answers = {
  BUYER_MAIL: '{mail}',
  JWT_MAIL_CLAIM: 'email',
  BACKUP_TIME: '03:00',
  BACKUP_DAYS: '14',
  BEACON_URLS: 'https://api.drand.sh,https://api2.drand.sh,https://drand.cloudflare.com',
  WITNESS_URLS: 'http://timestamp.digicert.com,http://timestamp.sectigo.com',
};

const recoveryKeyFile = 'secrets/RECOVERY_KEY';

/** The folder of an installation. */
export class Installation {
  private readonly folder: string;

  constructor(folder: string) {
    if (!existsSync(folder))
      throw new SetupError(`there is no folder ${folder}. Give Docker one with --volume /opt/floodgate:${folder}`);
    this.folder = folder;
  }

  get isNew(): boolean {
    return !this.has('.env');
  }

  get hasData(): boolean {
    return this.has('data') && readdirSync(this.pathOf('data')).length > 0;
  }

  get recoveryKey(): string | null {
    return this.has(recoveryKeyFile) ? this.read(recoveryKeyFile) : null;
  }

  /** The settings and the answers of an earlier setup. */
  readAnswers(): Record<string, string> {
    const secrets = questions.filter((question) => !question.option && this.has(fileOf(question)));
    return {
      ...(parseEnv(this.envText()) as Answers),
      ...Object.fromEntries(secrets.map((question) => [question.name, this.read(fileOf(question))])),
    };
  }

  /** Replaces `@FILE` at the end of an answer with the content of that file. */
  withFile(answer: string): string {
    return answer.replace(/(?<=^|:)@([^@\n]+)$/, (_whole, name: string) => {
      if (!this.has(name)) throw new SetupError(`there is no file ${name} in the installation's folder`);
      return this.read(name).trim();
    });
  }

  /** @throws SetupError if secrets are lost. New ones would not fit the stored data */
  checkSecrets(): void {
    const names = Object.keys(randomSecrets());
    const missing = names.filter((name) => !this.has(name));
    if (missing.length > 0 && this.hasData)
      throw new SetupError(`the data needs these lost files: ${missing.join(', ')}. Each backup has them`);
  }

  /** Writes everything but the random secrets that exist. @param settings for .env, besides the answers */
  save(answers: Answers, settings: Answers): void {
    // Only root may open these. In `secrets`, all users may read the files, because containers run as other users.
    for (const name of ['secrets', 'data', 'backups']) this.makeFolder(name, 0o700);
    this.makeFolder('secrets/payments', 0o755);
    const random = Object.entries(randomSecrets());
    // Some belong together, such as a password and the URL that contains it.
    if (random.some(([name]) => !this.has(name))) for (const [name, text] of random) this.write(name, text);
    // Installations of earlier releases lack this one, and no stored data depends on it.
    if (!this.has('secrets/SHOP_LOGIN_SECRET'))
      this.write('secrets/SHOP_LOGIN_SECRET', randomBytes(24).toString('hex'));
    // Compose needs the file even if there are no further shops.
    if (!this.has('secrets/SHOP_LOGIN_KEYS')) this.write('secrets/SHOP_LOGIN_KEYS', '');

    const plain: Record<string, string> = { ...(this.isNew ? firstSettings : {}), ...settings };
    for (const question of questions) {
      const value = answers[question.name];
      if (question.option) plain[question.name] = value ?? '';
      else if (value !== undefined) this.write(fileOf(question), value);
    }
    // Compose needs the file even if the mail server needs no login.
    if (!this.has('secrets/MAIL_PASSWORD')) this.write('secrets/MAIL_PASSWORD', '');
    Object.assign(plain, this.saveMail(answers));
    for (const [name, text] of Object.entries(configFiles(answers)))
      this.write(name, text, name === 'floodgate-server' ? 0o755 : 0o644);
    this.write('.env', withSettings(this.envText(), plain), 0o600);
  }

  saveRecoveryKey(key: string): void {
    this.write(recoveryKeyFile, key, 0o600);
  }

  /** @returns the settings that turn email off, or on again. Without `MAIL_FROM`, Compose gives no service a secret for email */
  private saveMail(answers: Answers): Answers {
    const wasOff = this.has('secrets/SMTP_URL') && this.read('secrets/SMTP_URL') === '';
    const hasMail = hasMailServer(answers);
    this.write('secrets/SMTP_URL', hasMail ? smtpUrl(answers) : '');
    if (!hasMail) return { BUYER_MAIL: '', MAIL_FROM: '', STAFF_MAIL_LOGIN: 'false' };
    return wasOff ? { BUYER_MAIL: firstSettings['BUYER_MAIL']!, STAFF_MAIL_LOGIN: 'true' } : {};
  }

  private envText(): string {
    return this.isNew ? envHead : this.read('.env');
  }

  /** Replaces the file in one step. A shell that is reading the old `floodgate-server` keeps that one. */
  private write(name: string, text: string, mode = 0o644): void {
    const file = this.pathOf(name);
    if (!this.has(path.dirname(name))) this.makeFolder(path.dirname(name), 0o755);
    writeFileSync(`${file}.new`, text, { mode });
    chmodSync(`${file}.new`, mode); // Independent of the umask.
    renameSync(`${file}.new`, file);
  }

  private makeFolder(name: string, mode: number): void {
    mkdirSync(this.pathOf(name), { recursive: true });
    chmodSync(this.pathOf(name), mode);
  }

  private has(name: string): boolean {
    return existsSync(this.pathOf(name));
  }

  private read(name: string): string {
    return readFileSync(this.pathOf(name), 'utf8');
  }

  private pathOf(name: string): string {
    return path.join(this.folder, name);
  }
}

const fileOf = ({ name, folder = '' }: Question): string => path.join('secrets', folder, name);

/** New random secrets, by their files. */
function randomSecrets(): Record<string, string> {
  const all = { ...secretFiles(), MAIL_LOGIN_SECRET: randomBytes(24).toString('hex') };
  const needed = Object.entries(all).filter(([name]) => !['CHAT_URL', 'GRAFANA_PASSWORD'].includes(name));
  return Object.fromEntries(
    needed.map(([name, text]) => [`secrets/${name.startsWith('SANDBOX_') ? 'payments/' : ''}${name}`, text]),
  );
}

/** Changes or adds these settings, and keeps the user's other lines. */
function withSettings(text: string, settings: Answers): string {
  let changed = text.endsWith('\n') ? text : `${text}\n`;
  for (const [name, value] of Object.entries(settings)) {
    const line = `${name}="${value}"`;
    const old = new RegExp(`^${name}=.*$`, 'gm');
    changed = old.test(changed) ? changed.replace(old, () => line) : `${changed}${line}\n`;
  }
  return changed;
}

// Creates random secrets for deploy/compose.yaml in deploy/secrets, which git ignores. Existing files are never replaced.
import { randomBytes } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const folder = path.join(import.meta.dirname, 'secrets');

/** The names and contents of all secret files. @param random returns a new secret of 192 bits, which needs no quoting in any file */
export function secretFiles(random = () => randomBytes(24).toString('hex')) {
  const rabbitmq = random();
  const redis = random();
  const postgres = random();
  return {
    AMQP_URL: `amqp://floodgate:${rabbitmq}@rabbitmq:5672`,
    DATABASE_URL: `postgresql://floodgate:${postgres}@postgres:5432/floodgate`,
    REDIS_URL: `redis://default:${redis}@redis:6379`,
    JWT_SECRET: random(),
    ENTRY_TOKEN_SECRET: random(),
    RECEIPT_SECRET: random(),
    CODE_KEYS: `k1:${random()}`,
    CODE_FINGERPRINT_KEY: random(),
    RECIPIENT_KEYS: `k1:${random()}`,
    SANDBOX_API_KEY: random(),
    SANDBOX_WEBHOOK_SECRET: random(),
    ALERTS_SECRET: random(),
    // Empty until the team writes the address of its chat into the file (docs/operate/health.md#dashboards-and-alerts).
    CHAT_URL: '',
    POSTGRES_PASSWORD: postgres,
    GRAFANA_PASSWORD: random(),
    rabbitmq_conf: `default_user = floodgate\ndefault_pass = ${rabbitmq}\n`,
    redis_conf: `requirepass ${redis}\n`,
  };
}

/** Secrets that earlier releases did not have. If one was lost instead, its service refuses the data that was stored with it. */
const newer = ['RECIPIENT_KEYS', 'CHAT_URL'];

// The real path, because the script may be called through a symbolic link.
if (
  existsSync(process.argv[1] ?? '') &&
  realpathSync(process.argv[1]) === realpathSync(fileURLToPath(import.meta.url))
) {
  const files = Object.entries(secretFiles());
  const missing = files.filter(([name]) => !existsSync(path.join(folder, name)));
  if (missing.length === 0) console.log('the secrets are there');
  else if (missing.length === files.length || missing.every(([name]) => newer.includes(name))) {
    // Only the owner may open the folder. In it, all users may read the files, because containers run as other users.
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    for (const [name, content] of missing) {
      writeFileSync(path.join(folder, name), content);
      chmodSync(path.join(folder, name), 0o644); // independent of the umask
    }
    console.log(`${missing.length} secrets drawn`);
  } else {
    // Do not create only the missing files: some secrets belong together, and the servers' volumes keep the first passwords.
    const names = missing.map(([name]) => name).join(', ');
    console.log(`of the secrets these are missing: ${names}. Remove deploy/secrets and the volumes, or put them back`);
    process.exitCode = 1;
  }
}

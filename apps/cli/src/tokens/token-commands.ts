import { accountSchema } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { integer } from '../command/options.js';
import { readFile } from '../command/read-file.js';
import { usageFailure } from '../failure.js';
import { rolesOption } from '../staff/staff-commands.js';
import { signToken } from './sign-token.js';

export const tokenCommands: readonly Command[] = [
  command({
    name: 'token',
    about: 'sign a merchant or staff token, for platforms with no other way to log in',
    details: [
      'Paste the token into the console, or set it as `FLOODGATE_TOKEN`. Tokens cannot be revoked individually: changing `JWT_SECRET` invalidates them all. The gateway must use the default `JWT_ROLES_CLAIM` and `JWT_TYPE`.',
    ],
    offline: true,
    parameters: [{ name: 'account', about: 'the name to show in the audit log; for a merchant, its ID' }],
    options: [
      rolesOption,
      { flags: '--secret-file <file>', about: "a file containing the gateway's JWT_SECRET", required: true },
      { flags: '--hours <n>', about: 'how long the token is valid', parse: integer('--hours', 1, 744), default: 12 },
      { flags: '--issuer <text>', about: "the gateway's JWT_ISSUER, if it has one" },
      { flags: '--audience <text>', about: "the gateway's JWT_AUDIENCE, if it has one" },
    ],
    async run({ args: [account], options: { roles, secretFile, hours, issuer, audience } }) {
      if (!accountSchema.safeParse(account).success)
        throw usageFailure('the account must be 1 to 255 printable ASCII characters');
      // During a rotation the file has two secrets, and the first one signs.
      const [secret = ''] = readFile(secretFile)
        .trim()
        .split(/\s*[,\r\n]/);
      if (secret.length < 16) throw usageFailure(`${secretFile} must contain a secret of at least 16 characters`);
      const token = signToken(secret, { sub: account, roles, iss: issuer, aud: audience }, hours * 3_600);
      return { value: { token }, lines: [token] };
    },
  }),
];

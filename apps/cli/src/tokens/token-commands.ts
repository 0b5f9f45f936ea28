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
    about: 'sign a token for a merchant or a member of staff, on a platform without another login',
    details: [
      'Paste the token into the console, or put it into `FLOODGATE_TOKEN`. A token cannot be revoked: only a new `JWT_SECRET` ends it early, together with all others. The gateway must have the defaults of `JWT_ROLES_CLAIM` and `JWT_TYPE`.',
    ],
    offline: true,
    parameters: [{ name: 'account', about: 'the person, as the audit log names them; for a merchant, its id' }],
    options: [
      rolesOption,
      { flags: '--secret-file <file>', about: "the file with the gateway's JWT_SECRET", required: true },
      { flags: '--hours <n>', about: 'how long it is valid', parse: integer('--hours', 1, 744), default: 12 },
      { flags: '--issuer <text>', about: "the gateway's JWT_ISSUER, if it has one" },
      { flags: '--audience <text>', about: "the gateway's JWT_AUDIENCE, if it has one" },
    ],
    async run({ args: [account], options: { roles, secretFile, hours, issuer, audience } }) {
      if (!accountSchema.safeParse(account).success)
        throw usageFailure('an account has 1 to 255 printable ASCII characters');
      // During a rotation the file has two secrets, and the first one signs.
      const [secret = ''] = readFile(secretFile)
        .trim()
        .split(/\s*[,\r\n]/);
      if (secret.length < 16) throw usageFailure(`${secretFile} has no secret of at least 16 characters`);
      const token = signToken(secret, { sub: account, roles, iss: issuer, aud: audience }, hours * 3_600);
      return { value: { token }, lines: [token] };
    },
  }),
];

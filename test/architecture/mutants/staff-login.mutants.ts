import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const controller = 'apps/gateway/src/entry/mail-login/staff-login.controller.ts';
const logins = 'apps/promotion/src/staff/staff-login.store.ts';
const list = 'apps/promotion/src/staff/staff-list.store.ts';
const savedLogins = 'apps/cli/src/staff/saved-logins.ts';
const ofList = (name: string): Mutant['test'] => ({ path: 'apps/promotion/src/staff/staff.int-spec.ts', name });
const ofLogin = (name: string): Mutant['test'] => ({ path: 'test/browser/staff-login.int-spec.ts', name });

/** Mutants of the staff list and its logins. */
export const staffLoginMutants: readonly Mutant[] = [
  {
    name: 'staff-login-never-expires',
    guard: 'a staff login ends after twelve hours',
    file: logins,
    find: 'WHERE hash = ANY ($2::text[]) AND expires_at > now()',
    replace: 'WHERE hash = ANY ($2::text[])',
    test: ofList('a login lasts twelve hours'),
  },
  {
    name: 'staff-login-of-any-spelling',
    guard: 'another spelling of a listed address gets no login',
    file: list,
    find: '`${viewSql} WHERE email = $2`',
    replace: "`${viewSql} WHERE email = regexp_replace($2, '[+][^@]*', '')`",
    test: ofList('only the listed spelling of an address can log in'),
  },
  {
    name: 'staff-removal-keeps-logins',
    guard: 'the logins of a removed address do not come back when it is listed again',
    file: list,
    find: 'delete({ email }); await deleteLogins(tx, email);',
    replace: 'delete({ email });',
    test: ofList('a removal ends the logins for good'),
  },
  {
    name: 'staff-token-while-off',
    guard: 'staff tokens are refused while the login is off',
    file: 'apps/gateway/src/identity/staff/staff-logins.ts',
    find: 'this.isOn && wholeToken.test(token)',
    replace: 'wholeToken.test(token)',
    test: { path: 'apps/gateway/src/identity/staff/staff-logins.spec.ts', name: 'is refused while the login is off' },
  },
  {
    name: 'staff-login-by-buyers-link',
    guard: "the gateway takes no buyer's link for a staff login",
    file: controller,
    find: "this.flow.useLink(request, body, 'staff')",
    replace: 'this.flow.useLink(request, body)',
    test: ofLogin("with no code or link of a buyer's login"),
  },
  {
    name: 'staff-list-answers-strangers',
    guard: 'a request for a code does not reveal whether the address is listed',
    file: 'apps/gateway/src/identity/staff/staff-logins.ts',
    find: 'const { isListed, needsStaffHost } = found.value;',
    replace: "const { isListed, needsStaffHost } = found.value; if (!isListed) return refuse('FORBIDDEN', 'No.');",
    test: ofLogin('but no other address or spelling does'),
  },
  {
    name: 'staff-login-at-any-host',
    guard: 'only the hosts of the console have the staff login',
    file: 'apps/gateway/src/identity/console-host.ts',
    find: String.raw`v1\/login\/staff|`,
    replace: '',
    test: ofLogin('only at the hosts of the console'),
  },
  {
    name: 'staff-saved-login-readable',
    guard: 'only its user can read the login that the command line saves',
    file: savedLogins,
    find: '{ mode: 0o600 }',
    replace: '{ mode: 0o644 }',
    test: ofLogin('saves a login that only its user can read'),
  },
  {
    name: 'staff-saved-login-for-any-gateway',
    guard: 'a saved token goes only to the gateway that has issued it',
    file: savedLogins,
    find: 'const login = this.read()[url.href];',
    replace: 'const [login] = Object.values(this.read());',
    test: ofLogin('saves a login that only its user can read'),
  },
];

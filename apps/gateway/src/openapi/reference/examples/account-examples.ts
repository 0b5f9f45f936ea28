import type { Examples } from './example.js';
import { accountId, at, saleId, staffEmail, title } from './story.js';

const loginId = 'q3Zr8LmV1xTb6NcK0wYh5A';
/** Not a valid signature, so that no example is a credential. */
const token = 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhZGFAZXhhbXBsZS5jb20ifQ.c2lnbmF0dXJl';
const secret = 'Jd4sP0vXn7RkB2yMq9LtC5wHz1GfE8uAa3NbT6oVi0Y';
const login = { token, accountId, expiresAt: at('21:41:00') };
const messageSettings = { language: 'en', timeZone: 'Europe/Berlin' };
const reminder = { saleId, state: 'waiting' };

export const accountExamples: Examples = {
  loginDeveloper: { request: { accountId, roles: ['buyer'] }, response: { token, expiresAt: login.expiresAt } },
  getLogin: { response: { kind: 'none', mail: true } },
  requestLoginCode: {
    request: { email: accountId, language: 'en', saleId },
    response: { loginId, email: accountId, expiresAt: at('09:50:00'), codeLength: 6 },
  },
  getLoginCodeStatus: {
    request: { email: accountId, loginId },
    response: { state: 'sent', expiresAt: at('09:50:00') },
  },
  logInWithCode: { request: { email: accountId, loginId, code: '482913' }, response: login },
  logInWithLink: { request: { email: accountId, secret, loginId }, response: login },
  getMe: {
    response: { accountId, roles: ['buyer'], merchantId: accountId, operations: { getOrder: 'own', getMe: 'own' } },
  },
  logOutEverywhere: {},
  getMessageSettings: { response: { ...messageSettings, byMail: true, mailAddress: accountId } },
  setMessageSettings: { request: messageSettings, response: messageSettings },

  requestStaffLoginCode: { request: { email: staffEmail } },
  logInStaffWithCode: { request: { email: staffEmail, loginId, code: '482913' } },
  logInStaffWithLink: { request: { email: staffEmail, secret, loginId } },
  logOutStaff: { request: { token: 'fgs_EXAMPLE' } },

  getReminderOffer: { response: { available: true } },
  getReminder: { response: reminder },
  setReminder: { response: reminder },
  deleteReminder: {},
  getStopPage: {
    response: `<!doctype html><title>${title}</title><form method="post"><button>Cancel reminder</button></form>`,
  },
  stopReminder: {
    request: { 'List-Unsubscribe': 'One-Click' },
    response: `<!doctype html><title>${title}</title><p>Your reminder is cancelled.</p>`,
  },
};

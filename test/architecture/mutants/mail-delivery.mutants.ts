import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const source = 'apps/notification/src';
const ofDelivery = (name: string) => ({ path: `${source}/delivery/delivery.int-spec.ts`, name });
const ofSmtp = (name: string) => ({ path: `${source}/channels/smtp/smtp.spec.ts`, name });
const ofPolicy = (name: string) => ({ path: `${source}/delivery/retry-policy.spec.ts`, name });

/** Mutants of the code that keeps mails through outages, and bulk mails from starving the others. */
export const mailDeliveryMutants: readonly Mutant[] = [
  {
    name: 'quota-loses-mail',
    guard: 'a refusal of our account is not taken for one of the recipient',
    file: `${source}/channels/smtp/smtp-failure.ts`,
    find: " || accountWords.test(words)) return 'account';",
    replace: ") return 'account';",
    test: ofDelivery('loses none and repeats none'),
  },
  {
    name: 'address-fakes-outage',
    guard: 'the words of an address in a reply decide nothing',
    file: `${source}/channels/smtp/smtp-failure.ts`,
    find: 'withoutAddresses(response, recipient);',
    replace: 'response;',
    test: ofSmtp('without the address in its reply'),
  },
  {
    name: 'one-mail-keeps-login-down',
    guard: 'a mail that the server never takes does not keep up an outage',
    file: `${source}/channels/smtp/outage-detector.ts`,
    find: ' && !othersWereAccepted',
    replace: '',
    test: ofSmtp('is not kept up by a mail'),
  },
  {
    name: 'outage-uses-up-attempts',
    guard: 'an outage brings no mail closer to being given up',
    file: `${source}/delivery/mail-rows.ts`,
    find: 'greatest(attempts - 1, 0)',
    replace: 'attempts',
    test: ofDelivery('its attempts do not count'),
  },
  {
    name: 'mail-is-tried-for-ever',
    guard: 'a mail that fails alone is given up after five days',
    file: `${source}/delivery/retry-policy.ts`,
    find: 'attempts * waitMaxSeconds > triesForSeconds',
    replace: 'false',
    test: ofPolicy('rejected'),
  },
  {
    name: 'waiting-mail-outlives-retention',
    guard: 'a mail that waits is given up when its data may no longer be kept',
    file: `${source}/tell-buyer/buyer-message.store.ts`,
    find: "interval '30 days'",
    replace: "interval '300 days'",
    test: ofDelivery('given up only after 30'),
  },
  {
    name: 'login-promises-code-in-outage',
    guard: 'the login says that mail is down',
    file: `${source}/login/login-mails.ts`,
    find: "await this.outages.isDown('transactional')",
    replace: 'false',
    test: { path: `${source}/login/login-code.int-spec.ts`, name: 'it says that the mail server takes no mails' },
  },
  {
    name: 'bulk-resumes-first',
    guard: 'bulk mails wait while their server is down for orders',
    file: `${source}/delivery/mail.dispatcher.ts`,
    find: "await this.outages.isDown('transactional')",
    replace: 'false',
    test: ofDelivery('resume after the mails about orders'),
  },
  {
    name: 'bulk-passes-ceiling',
    guard: 'each bulk mail is checked against the ceiling',
    file: `${source}/channels/smtp/bulk-ceiling.ts`,
    find: ' WHERE (${roomSql}) > 0',
    replace: ' WHERE (${roomSql}) IS NOT NULL',
    test: ofDelivery('keep the ceilings'),
  },
  {
    name: 'order-confirmation-superseded',
    guard: 'newer news does not replace the confirmation of an order',
    file: `${source}/tell-buyer/tell-buyer.consumer.ts`,
    find: " && one.kind !== 'paid'",
    replace: '',
    test: { path: `${source}/tell-buyer/tell-buyer.consumer.int-spec.ts`, name: 'confirm the payment also after' },
  },
];

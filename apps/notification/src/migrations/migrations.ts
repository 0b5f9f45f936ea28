import { BuyerContact1768000000000 } from './1768000000000-buyer-contact.migration.js';
import { BuyerMessage1764000000000 } from './1764000000000-buyer-message.migration.js';
import { BuyerMessageBody1766000003000 } from './1766000003000-buyer-message-body.migration.js';
import { BuyerMessageGivenUp1767000000000 } from './1767000000000-buyer-message-given-up.migration.js';
import { BuyerMessageKinds1765000001000 } from './1765000001000-buyer-message-kinds.migration.js';
import { Digest1766000002000 } from './1766000002000-digest.migration.js';
import { EntryMail1779000079203 } from './1779000079203-entry-mail.migration.js';
import { Letter1769000000000 } from './1769000000000-letter.migration.js';
import { LoginCode1775000066100 } from './1775000066100-login-code.migration.js';
import { LoginLink1777000077500 } from './1777000077500-login-link.migration.js';
import { MailDelivery1778000078100 } from './1778000078100-mail-delivery.migration.js';
import { MovedSale1769000045000 } from './1769000045000-moved-sale.migration.js';
import { Pickup1770000047000 } from './1770000047000-pickup.migration.js';
import { RaffleMail1775000068300 } from './1775000068300-raffle-mail.migration.js';
import { Reminder1775000066500 } from './1775000066500-reminder.migration.js';
import { ReminderPerson1777000077103 } from './1777000077103-reminder-person.migration.js';
import { RewordedSale1776000076102 } from './1776000076102-reworded-sale.migration.js';
import { StaffMails1778000078300 } from './1778000078300-staff-mails.migration.js';
import { TeamChannel1766000000000 } from './1766000000000-team-channel.migration.js';
import { Translation1775000066700 } from './1775000066700-translation.migration.js';
import { Watchdog1766000001000 } from './1766000001000-watchdog.migration.js';

/** Never change the SQL of a released migration. */
export const migrations = [
  BuyerMessage1764000000000,
  BuyerMessageKinds1765000001000,
  TeamChannel1766000000000,
  Watchdog1766000001000,
  Digest1766000002000,
  BuyerMessageBody1766000003000,
  BuyerMessageGivenUp1767000000000,
  BuyerContact1768000000000,
  Letter1769000000000,
  MovedSale1769000045000,
  Pickup1770000047000,
  LoginCode1775000066100,
  Reminder1775000066500,
  Translation1775000066700,
  RaffleMail1775000068300,
  RewordedSale1776000076102,
  ReminderPerson1777000077103,
  LoginLink1777000077500,
  MailDelivery1778000078100,
  StaffMails1778000078300,
  EntryMail1779000079203,
];

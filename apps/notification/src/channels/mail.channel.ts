import { parseMailAddress } from '@floodgate/contracts';
import { Channel, ChannelAwayError, MessageRefusedError, type BuyerMessage } from './channel.js';
import { LogChannel } from './log.channel.js';
import { mailFault, type Mailer } from './mailer.js';
import { html } from '../tell-buyer/letter.layout.js';

/** Sends messages to buyers by mail. {@link mailboxFor} makes the address from the template. */
export class MailChannel extends Channel {
  override readonly isInstant = false;
  override readonly parallelMax: number;
  private readonly log = new LogChannel();

  constructor(
    private readonly mailer: Mailer,
    private readonly template: string,
  ) {
    super();
    this.parallelMax = mailer.connections;
  }

  override of(accountId: string): Channel {
    return this.template === '{accountId}' && !accountId.includes('@') ? this.log : this;
  }

  override async deliver(message: BuyerMessage, until: AbortSignal): Promise<void> {
    const { rid, kind, body, letter, language } = message;
    await this.mailer
      .send({
        to: mailboxFor(this.template, message),
        // A message of an earlier release is one short sentence.
        subject: letter?.subject ?? body,
        text: body,
        ...(letter === null ? {} : { html: html(letter, language) }),
        // Each attempt has the same id, so that mailboxes and relays can recognise a repeated mail.
        id: `${rid}.${kind}`,
        until,
      })
      .catch(throwMailFault);
  }
}

/** Turns an error of the mailer into one of a channel, without personal data. */
export function throwMailFault(error: unknown): never {
  const fault = mailFault(error);
  if (fault.kind === 'refused') throw new MessageRefusedError(fault.text);
  if (fault.kind === 'away') throw new ChannelAwayError(fault.text);
  throw new Error(fault.text);
}

/**
 * The mail address of a buyer. Template `{mail}`: the address in the buyer's tokens. `{accountId}`: the account id, if it is a mail
 * address. `{accountId}@relay.example`: an external mail relay forwards the mail to the buyer.
 * @throws Error if the address is not known yet, MessageRefusedError if the account id is no mail address
 */
export function mailboxFor(template: string, { accountId, mail }: Pick<BuyerMessage, 'accountId' | 'mail'>): string {
  if (template === '{mail}') {
    if (mail === null) throw new Error('no token with the mail address of this buyer has come yet');
    return mail;
  }
  if (template !== '{accountId}') return template.replaceAll('{accountId}', localPart(accountId));
  const address = parseMailAddress(accountId);
  if (address === null) throw new MessageRefusedError('the account is no mail address');
  return address;
}

/** Percent-encodes what RFC 5321 does not allow in front of the @, and the % itself. */
const localPart = (accountId: string): string =>
  accountId.replace(
    /[^A-Za-z0-9!#$&'*+/=?^_`{|}~.-]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );

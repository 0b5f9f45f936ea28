import { personKey, type RequestOf } from '@floodgate/contracts';

export const codeLifeMs = 600_000;
export const triesMax = 5;
/** Twice {@link paceMs}: a link that stands in for a refused code works for at least half an hour more. */
export const linkLifeMs = 3_600_000;

/** After this many unused codes in a day, a request needs a puzzle, and its code is longer. */
const calmMax = 3;
/** After this many, a mailbox gets one code in {@link paceMs}. */
const ofMailboxMax = 8;
/** The same for one client and one address, so that a single stranger leaves codes for the owner. */
const ofClientMax = 4;
const paceMs = 1_800_000;
/** So a guesser has 15 tries a day at six digits, and 265 at ten. That is a chance of 1 in 66,000, without locking the owner out. */
const digits = { calm: 6, frequent: 10 };

/** A login mail of the last day, to any spelling of the person's address. */
export interface SentMail {
  mail: string;
  client: string;
  ageMs: number;
  hasCode: boolean;
  /** False once the link is used. */
  hasLink: boolean;
  /** Whether the browser that asked for it has logged in. Such a mail does not count against the owner. */
  isUsed: boolean;
}

type Request = Pick<RequestOf<'send-login-code'>, 'mail' | 'client' | 'area' | 'hasSolvedPuzzle'>;

/** Decides what a request for a login mail gets. */
export class MailboxLimits {
  /** Spellings with a `+tag` count together, and the others too. So requests for `ann+1@` take nothing from `ann@`. */
  private readonly counted: SentMail[];
  private readonly codes: SentMail[];

  /** @param sent the oldest first */
  constructor(
    private readonly request: Request,
    private readonly sent: readonly SentMail[],
  ) {
    this.counted = sent.filter(({ mail, isUsed }) => !isUsed && hasTag(mail) === hasTag(request.mail));
    this.codes = this.counted.filter(({ hasCode }) => hasCode);
  }

  /** The time until the request can get a code; 0 if it can now. */
  get waitMs(): number {
    const own = this.codes.filter(({ mail, client }) => mail === this.request.mail && client === this.request.client);
    return Math.max(waitAfter(own, ofClientMax), waitAfter(this.codes, ofMailboxMax));
  }

  get needsPuzzle(): boolean {
    return !this.isCalm && !this.request.hasSolvedPuzzle;
  }

  get codeLength(): number {
    return this.isCalm && this.request.area !== 'staff' ? digits.calm : digits.frequent;
  }

  /**
   * Whether a request that gets no code sends a mail with only a link, so that the newest mail to the address logs in. Strangers can
   * invent any number of spellings, so all that nobody has logged in with share one such mail.
   * @param isKnown whether this spelling is the account of somebody
   */
  needsLink(isKnown: boolean): boolean {
    const { mail } = this.request;
    const own = this.sent.filter((sent) => sent.mail === mail);
    const newest = own.at(-1);
    if (newest && isFreshLink(newest)) return false;
    if (isKnown || mail === personKey(mail) || own.some(({ isUsed }) => isUsed)) return true;
    return !this.counted.some((sent) => !sent.hasCode && isFreshLink(sent));
  }

  private get isCalm(): boolean {
    return this.codes.length < calmMax;
  }
}

const hasTag = (mail: string): boolean => mail.includes('+');
const isFreshLink = ({ hasLink, isUsed, ageMs }: SentMail): boolean => hasLink && !isUsed && ageMs < paceMs;

const waitAfter = (codes: readonly SentMail[], max: number): number =>
  codes.length < max ? 0 : Math.max(0, Math.ceil(paceMs - codes.at(-1)!.ageMs));

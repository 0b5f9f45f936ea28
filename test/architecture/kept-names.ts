/** Variables, functions and types that keep a retired word, with their folders: exports of the released client, and `@Answers`. */
export const keptNames: Readonly<Record<string, readonly string[]>> = {
  Answers: ['libs/platform/src/messaging/consume/'],
  RaffleFault: ['libs/client/src/raffle/'],
  Wish: ['libs/client/src/'],
  answerOf: ['libs/client/src/http/'],
  getWish: ['libs/client/src/'],
  makeWish: ['libs/client/src/'],
  noAnswer: ['libs/client/src/http/'],
  removeWish: ['libs/client/src/'],
};

/**
 * Fields that keep a retired word, besides those of the API. Most are names in messages, columns, stored JSON, logs, flags or
 * reports, which other versions and programs read. Add none.
 */
export const keptFields: readonly string[] = `
  answerMs answeredAtMs answerers answers armAskedAtMs armAsks ask askedAgain askedAt askedAtMs askedSecondsAgo asks
  board book bookType checkedRid falseNotices fault isAsked judged judgedAtMs judgedNumber letter newRid notice
  noticeKey noticeUrl notices onAnswer rid ridSecret rids tellAt telling toldAt toldClosesAtMs toldOpensAtMs toldState
  toldTheSame toldUntil toldVersion unjudged wishedAt wishes
`
  .trim()
  .split(/\s+/);

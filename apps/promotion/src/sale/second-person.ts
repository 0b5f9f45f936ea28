import { personKey, type Actor } from '@floodgate/contracts';

/** Whether the actor is one of these authors, in any spelling. Otherwise `ann+2@` could approve what `ann@` has submitted. */
export const isAuthor = ({ accountId }: Actor, ...authors: (string | null)[]): boolean =>
  authors.some((author) => author !== null && personKey(author) === personKey(accountId));

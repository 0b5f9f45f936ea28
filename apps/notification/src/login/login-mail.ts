import type { MailContent } from '../templates/mail-content.js';
import { loginMailTexts } from './login-mail-texts.js';

/** A mail has at least one of them. */
export interface LoginMethods {
  code: string | null;
  link: string | null;
}

export interface LoginReader {
  language: string;
  /** May be empty. */
  shop: string;
  isStaff: boolean;
}

/** The code is not in the subject, because mail servers log subjects, and locked phones show them. */
export function loginMailOf({ code, link }: LoginMethods, { language, shop, isStaff }: LoginReader): MailContent {
  const t = loginMailTexts(language);
  const heading = code === null ? t.linkHeading : t.heading;
  const subjectFor = code === null ? t.linkSubject : t.subject;
  const place = isStaff ? t.console(shop) : shop;
  return {
    subject: place === '' ? heading : subjectFor(place),
    heading,
    ...(code === null ? {} : { code }),
    sentences: [
      ...(isStaff ? [t.forConsole] : []),
      code === null ? t.linkOnly : t.enter,
      ...(code !== null && link !== null ? [t.orLink] : []),
      link === null ? t.secret : t.doNotForward,
      t.notAsked,
    ],
    goods: [],
    details: [],
    button: link === null ? null : { label: t.logIn, link },
  };
}

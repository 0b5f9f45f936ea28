import type { Letter } from '../tell-buyer/letter.js';
import { loginMailTexts } from './login-mail-texts.js';

/**
 * The code is not in the subject, because mail servers log subjects, and locked phones show them.
 * @param shop may be empty
 */
export function loginLetterOf(code: string, language: string, shop: string): Letter {
  const { heading, subject, enter, secret, notAsked } = loginMailTexts(language);
  return {
    subject: shop === '' ? heading : subject(shop),
    heading,
    code,
    sentences: [enter, secret, notAsked],
    goods: [],
    details: [],
    button: null,
  };
}

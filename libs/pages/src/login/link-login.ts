import type { BuyerLanguage } from '@floodgate/client';
import type { ComponentChildren } from 'preact';
import { loadLaterTexts } from '../texts/later-texts.js';
import type { LoginStore } from './login-store.js';

const isLoginLink = (url: string): boolean => url.includes('#login=');

/**
 * If the link of a login mail has opened this page, offers that login in the element first.
 * @param header stands above the offer
 * @returns whether it was such a link
 */
export async function finishLinkLogin(
  logins: LoginStore,
  element: HTMLElement,
  language: BuyerLanguage,
  header?: ComponentChildren,
): Promise<boolean> {
  // A link that is pasted into the tab of its page changes only the part after `#`, which loads nothing.
  addEventListener('hashchange', ({ newURL }) => {
    if (!isLoginLink(newURL)) return;
    history.replaceState(null, '', newURL);
    location.reload();
  });
  if (!isLoginLink(location.hash)) return false;
  const [{ showLoginLink }] = await Promise.all([import('./mail-login-link.js'), loadLaterTexts()]);
  await showLoginLink(logins, element, language, header);
  return true;
}

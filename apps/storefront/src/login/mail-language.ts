import { browserLanguage, type BuyerLanguage, type Client, type Schemas } from '@floodgate/client';
import { useEffect } from 'preact/hooks';
import { useWords } from '../texts/words.js';

const sentKey = 'floodgate mail language';
let shown: BuyerLanguage = 'en';

/**
 * Makes mails follow the language in which a buyer uses the pages. Only a change is sent, so most visits cost no request.
 * @param isShopLogin a login at the gateway has sent the browser's language already, but a shop's login has sent none
 */
export function useMailLanguage(client: Client, account: string | null | undefined, isShopLogin = false): void {
  const { language } = useWords();
  shown = language;
  useEffect(() => {
    if (!account) return;
    const reported = client.storage.getItem(`${sentKey} ${account}`) ?? (isShopLogin ? 'en' : browserLanguage());
    if (reported !== language) void sendLanguage(client);
  }, [client, account, language]);
}

let sending = '';

/** Sends the language of the page, and the time zone of this device. If this fails, the next visit tries again. */
export async function sendLanguage(client: Client): Promise<void> {
  const key = `${sentKey} ${await client.account()}`;
  const language = shown;
  // A login, the page and its sales all notice the same change.
  if (sending === key + language) return;
  sending = key + language;
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const builtIn = browserLanguage([language]);
  const body = { language: builtIn, translation: builtIn === language ? undefined : language, timeZone };
  const reported = await client.request<Schemas['MessageSettings']>('/v1/me/messages', { method: 'PUT', body });
  client.storage.setItem(key, reported.ok ? (reported.value.translation ?? reported.value.language) : '');
  sending = '';
}

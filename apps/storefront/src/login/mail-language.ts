import { browserLanguage, type BuyerLanguage, type Client, type Schemas } from '@floodgate/client';
import { useEffect } from 'preact/hooks';
import { useWords } from '../texts/words.js';

const toldKey = 'floodgate mail language';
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
    const told = client.storage.getItem(`${toldKey} ${account}`) ?? (isShopLogin ? 'en' : browserLanguage());
    if (told !== language) void tellLanguage(client);
  }, [client, account, language]);
}

let telling = '';

/** Sends the language of the page, and the time zone of this device. If this fails, the next visit tries again. */
export async function tellLanguage(client: Client): Promise<void> {
  const [key, language] = [`${toldKey} ${await client.account()}`, shown];
  // A login, the page and its sales all notice the same change.
  if (telling === key + language) return;
  telling = key + language;
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const builtIn = browserLanguage([language]);
  const body = { language: builtIn, translation: builtIn === language ? undefined : language, timeZone };
  const told = await client.request<Schemas['MessageSettings']>('/v1/me/messages', { method: 'PUT', body });
  client.storage.setItem(key, told.ok ? (told.value.translation ?? told.value.language) : '');
  telling = '';
}

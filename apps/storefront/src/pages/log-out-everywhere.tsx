import { logOutEverywhere, refusalText, type Refusal } from '@floodgate/client';
import type { LoginStore } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { logOut } from '../login/log-out.js';
import { useWords } from '../texts/words.js';
import { useLogoutTexts } from './logout-texts.js';

/** Ends the buyer's logins on all devices. It is hidden if all buyers come from an identity provider, which would renew their logins. */
export function LogOutEverywhere({ logins }: { logins: LoginStore }): JSX.Element | null {
  const t = useLogoutTexts();
  const { language } = useWords();
  const [step, setStep] = useState<'hidden' | 'offered' | 'sending'>('hidden');
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  useEffect(() => {
    void logins.howToLogIn().then((offer) => {
      if (offer.ok && (offer.value.mail || offer.value.kind !== 'openid-connect')) setStep('offered');
    });
  }, [logins]);
  const send = async (): Promise<void> => {
    if (step === 'sending') return;
    setStep('sending');
    const result = await logOutEverywhere(logins.client);
    if (result.ok) return logOut(logins);
    setRefusal(result);
    setStep('offered');
  };
  if (step === 'hidden') return null;
  return (
    <aside class="everywhere">
      <p>
        {t.question}{' '}
        <button class="link" aria-disabled={step === 'sending'} onClick={() => void send()}>
          {t.action}
        </button>
      </p>
      <small>{t.hint}</small>
      {refusal && (
        <p class="notice fault" role="alert">
          {refusalText(refusal, language)}
        </p>
      )}
    </aside>
  );
}

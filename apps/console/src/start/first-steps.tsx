import './first-steps.css';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { useQuery } from '../parts/use-query.js';
import { isDoneHere, noteDone } from '../sales/publish/done-here.js';
import { useShop } from '../shop/use-shop.js';
import { useFirstStepTexts } from './first-steps-texts.js';
import { stepsOf } from './steps-of.js';

/** A merchant with more sales needs no guide. */
const salesMax = 3;

/** Leads a new merchant to the first shared sale. */
export function FirstSteps({ me }: { me: Me }): JSX.Element | null {
  const [isHidden, setHidden] = useState(() => isDoneHere(me, 'hide'));
  const query = { brief: true, limit: salesMax + 1, merchantId: me.merchantId };
  const sales = useQuery('listAdminSales', !isHidden && { query }).value?.items;
  if (!sales || sales.length > salesMax || sales.some(({ state }) => state === 'ENDED')) return null;
  const hide = (): void => {
    noteDone(me, 'hide');
    setHidden(true);
  };
  return <Steps me={me} sales={sales} onHide={hide} />;
}

interface StepsProps {
  me: Me;
  sales: Parameters<typeof stepsOf>[0]['sales'];
  onHide: () => void;
}

function Steps({ me, sales, onHide }: StepsProps): JSX.Element | null {
  const t = useFirstStepTexts();
  const { value } = useShop(me);
  if (!value) return null;
  const steps = stepsOf({
    sales,
    hasShop: value.shop !== undefined,
    isAlone: may(me, 'publishSale'),
    hasPreviewed: isDoneHere(me, 'preview'),
    hasShared: isDoneHere(me, 'share'),
  });
  const next = steps.find(({ isDone }) => !isDone);
  if (!next) return null;
  return (
    <section class="card first-steps" aria-label={t.title}>
      <header>
        <h2>{t.title}</h2>
        <small>{t.progress(steps.filter(({ isDone }) => isDone).length, steps.length)}</small>
        <button class="link" onClick={onHide}>
          {t.hide}
        </button>
      </header>
      <ol>
        {steps.map(({ name, isDone, link }, at) => (
          <li key={name} class={isDone ? 'is-done' : ''}>
            <span role="img" aria-label={isDone ? t.done : t.open}>
              {isDone ? '✓' : at + 1}
            </span>
            <div>
              <h3>{t.steps[name].title}</h3>
              <p>{t.steps[name].hint}</p>
            </div>
            {link ? (
              <a class={`button ${name === next.name ? 'primary' : ''}`} href={link}>
                {isDone ? t.steps[name].again : t.steps[name].action}
              </a>
            ) : (
              <button disabled>{t.steps[name].action}</button>
            )}
          </li>
        ))}
      </ol>
    </section>
  );
}

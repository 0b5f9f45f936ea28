import { describeOrder, type OrderFacts } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../texts/words.js';

/** The sentences below the title of an order. */
export function OrderDetails({ facts }: { facts: OrderFacts }): JSX.Element {
  const { details, refund } = describeOrder(facts, useWords().language);
  return (
    <>
      {details.map((text) => (
        <p key={text}>
          <bdi>{text}</bdi>
        </p>
      ))}
      {refund && <p class="refund">{refund}</p>}
    </>
  );
}

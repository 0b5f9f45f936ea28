import { describeOrder, type OrderFacts } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';

/** The sentences below the title of an order. */
export function OrderDetails({ facts }: { facts: OrderFacts }): JSX.Element {
  const { details, links, refund } = describeOrder(facts, useWords().language);
  return (
    <>
      {details.map((text) => {
        const url = links.find((link) => link.text === text)?.url;
        return (
          <p key={text}>
            {url ? (
              <a href={url} target="_blank" rel="noreferrer">
                <bdi>{text}</bdi>
              </a>
            ) : (
              <bdi>{text}</bdi>
            )}
          </p>
        );
      })}
      {refund && <p class="refund">{refund}</p>}
    </>
  );
}

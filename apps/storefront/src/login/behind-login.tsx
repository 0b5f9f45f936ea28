import type { ComponentChildren, JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { OrderLinkContext } from './order-link.js';
import { useOrderLinkTexts } from './order-link-texts.js';

interface Props {
  label: 'logInForCodes' | 'logInForMore' | 'logInToChange' | 'logInToCancel';
  /** The storefront's login would open another account, so the buyer is sent to the shop. */
  needsShopLogin: boolean | undefined;
  children?: ComponentChildren;
}

/** A part of an order that its link doesn't open. The holder of a link gets a login button instead. */
export function BehindLogin({ label, needsShopLogin, children }: Props): JSX.Element {
  const link = useContext(OrderLinkContext);
  const texts = useOrderLinkTexts();
  if (!link) return <>{children}</>;
  if (needsShopLogin) return <p class={label === 'logInForCodes' ? 'notice' : 'at-shop'}>{texts.atShop[label]}</p>;
  return (
    <button class={label === 'logInForCodes' ? 'primary' : 'link'} onClick={link.logIn}>
      {texts[label]}
    </button>
  );
}

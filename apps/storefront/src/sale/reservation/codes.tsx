import { getOrder, refusalText, type Client, type Refusal, type Schemas } from '@floodgate/client';
import { Fragment, type JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { usePickupTexts } from '../../pickup/pickup-texts.js';
import { QrCode } from '../../pickup/qr-code.js';
import { useWords } from '../../texts/words.js';
import { keepOrders } from './known-orders.js';

/** The buyer presses a button to see the voucher codes, because other people may be looking at the screen. */
export function Codes({ orderId, client }: { orderId: string; client: Client }): JSX.Element {
  const { language } = useWords();
  const t = usePickupTexts();
  const heading = useRef<HTMLHeadingElement>(null);
  const [order, setOrder] = useState<Schemas['Order'] | null>(null);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const load = async (): Promise<void> => {
    const response = await getOrder(client, orderId);
    setRefusal(response.ok ? null : response);
    if (!response.ok) return;
    setOrder(response.value);
    // The buyer may have withdrawn from the order on another device.
    keepOrders(client, [response.value]);
  };
  // The button that had the focus is gone.
  useEffect(() => heading.current?.focus(), [order]);
  if (!order)
    return (
      <>
        <button onClick={() => void load()}>{t.showCodes}</button>
        {refusal && <p role="alert">{refusalText(refusal, language)}</p>}
      </>
    );
  const items = order.items.filter(({ codes }) => codes?.length);
  // The codes of a single item need no heading.
  const groups = items.length > 1 ? items : [{ itemId: '', title: '', codes: order.codes }];
  return (
    <div class="codes">
      <h3 ref={heading} tabIndex={-1}>
        {t.codes}
      </h3>
      {groups.map(({ itemId, title, codes }) => (
        <Fragment key={itemId}>
          {title && <p dir="auto">{title}</p>}
          {codes?.map((code) => (
            <Voucher key={code} code={code} />
          ))}
        </Fragment>
      ))}
    </div>
  );
}

function Voucher({ code }: { code: string }): JSX.Element {
  const t = usePickupTexts();
  const text = useRef<HTMLElement>(null);
  const [result, setResult] = useState<'copied' | 'copyByHand' | null>(null);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(code);
      setResult('copied');
    } catch {
      // Pages without https have no clipboard, and browsers can refuse it.
      if (text.current) getSelection()?.selectAllChildren(text.current);
      setResult('copyByHand');
    }
  };
  return (
    <div class="to-show">
      <QrCode text={code} label={t.voucher(code)} />
      <code ref={text}>{code}</code>
      <div class="row">
        <button aria-label={`${t.copy} ${code}`} onClick={() => void copy()} onBlur={() => setResult(null)}>
          {t.copy}
        </button>
        <small role="status">{result && t[result]}</small>
      </div>
    </div>
  );
}

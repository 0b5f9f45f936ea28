import { LanguageContext } from '@floodgate/pages';
import { render, type JSX } from 'preact';
import type { Words } from '../texts/words.js';
import { ReceiptSheet, type SheetProps } from './receipt-sheet.js';
import { useReceiptTexts } from './receipt-texts.js';
import css from './receipt.css?inline';

const styles = new CSSStyleSheet();
styles.replaceSync(css);

const pageStyles = new CSSStyleSheet();
pageStyles.replaceSync(`
  @page { margin: 20mm; }
  @media print {
    html, body { height: auto !important; overflow: visible !important; background: #fff !important; color-scheme: light !important; }
    body > :not(floodgate-receipt) { display: none !important; }
  }`);

/**
 * Shows a receipt above the page, and returns the function that removes it. The receipt is a child of the page's body, so that the browser
 * prints nothing else, also in a shop's own page.
 */
export function showReceipt(sheet: SheetProps, language: Words['language'], onClose: () => void): () => void {
  const host = document.body.appendChild(document.createElement('floodgate-receipt'));
  const tree = host.attachShadow({ mode: 'open' });
  host.lang = language;
  tree.adoptedStyleSheets = [styles];
  document.adoptedStyleSheets.push(pageStyles);
  render(
    <LanguageContext.Provider value={language}>
      <dialog aria-labelledby="title" onClose={onClose}>
        <Buttons />
        <ReceiptSheet {...sheet} />
      </dialog>
    </LanguageContext.Provider>,
    tree,
  );
  tree.querySelector('dialog')?.showModal();
  return () => {
    render(null, tree);
    host.remove();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((one) => one !== pageStyles);
  };
}

function Buttons(): JSX.Element {
  const t = useReceiptTexts();
  return (
    <div class="buttons">
      <button class="primary" onClick={() => print()}>
        {t.print}
      </button>
      <button onClick={({ currentTarget }) => currentTarget.closest('dialog')?.close()}>{t.close}</button>
    </div>
  );
}

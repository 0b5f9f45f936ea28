import { isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ErrorMessage } from '../parts/error-message.js';
import { AddCodes } from './add-codes.js';
import type { ShortageResponse } from './code-shortage.js';
import { hasOpenProposal } from './open-proposal.js';
import './outlook.css';
import { useOutlookTexts } from './outlook-texts.js';
import { useRaffleTexts } from './raffle/raffle-texts.js';
import { useSalesTexts } from './sales-texts.js';
import { StateChip } from './state-chip.js';

const shownMax = 5;

/** For lists: the state of a sale, and what needs attention. */
export function SaleAlerts({ sale, missing }: { sale: Schemas['SaleSummary']; missing?: number }): JSX.Element {
  const t = useOutlookTexts();
  const raffle = useRaffleTexts();
  const { state, entriesCloseAt } = sale;
  const isClosed = (state === 'OPEN' || state === 'PAUSED') && Date.parse(entriesCloseAt ?? '') <= Date.now();
  return (
    <span class="sale-alerts">
      <StateChip state={state} />
      {isRaffle(sale) && <span class="chip muted">{isClosed ? raffle.listedClosed : raffle.title}</span>}
      {sale.firstCome && <span class="chip muted">{t.firstCome}</span>}
      {missing !== undefined && <span class="chip bad">{t.missing(missing)}</span>}
      {hasOpenProposal(sale) && <span class="chip warn">{t.changeWaits}</span>}
    </span>
  );
}

interface Props {
  sale: Schemas['Sale'];
  shortage: ShortageResponse;
  mayAddCodes: boolean;
}

/** Names the vouchers that have more units than codes. The dialog stays open when the last missing code is added. */
export function MissingCodes({ sale, shortage: { value, error, reload }, mayAddCodes }: Props): JSX.Element {
  const t = useOutlookTexts();
  const { addCodes } = useSalesTexts();
  const [voucher, setVoucher] = useState<Schemas['SaleItem'] | null>(null);
  const short = value?.items[0];
  return (
    <>
      <ErrorMessage error={error} onRetry={reload} />
      {short && (
        <section class="notice fault missing-codes" aria-label={t.missing(short.missing)}>
          <h2>{t.missing(short.missing)}</h2>
          <p>{t.consequence}</p>
          <ul>
            {short.items.slice(0, shownMax).map(({ itemId, codes, units }) => {
              const item = sale.items.find(({ id }) => id === itemId);
              return (
                <li key={itemId}>
                  <span>
                    <b dir="auto">{item?.title}</b> {t.supply(codes, units)}
                  </span>
                  {mayAddCodes && item && <button onClick={() => setVoucher(item)}>{addCodes}</button>}
                </li>
              );
            })}
          </ul>
          {short.items.length > shownMax && <p>{t.moreVouchers(short.items.length - shownMax)}</p>}
        </section>
      )}
      {voucher && <AddCodes saleId={sale.id} item={voucher} onClose={() => setVoucher(null)} />}
    </>
  );
}

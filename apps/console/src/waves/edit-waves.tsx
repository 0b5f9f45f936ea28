import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../parts/action.js';
import { DialogForm } from '../parts/dialog-form.js';
import { Input, Select } from '../parts/field.js';
import { withRemovals } from '../sales/editor/with-removals.js';
import { say } from '../parts/toast.js';
import { itemsWith, planErrors, planOf, restOf, wavesMax, withWave, type WavePlan, type WaveRow } from './wave-plan.js';
import { useWaveTexts } from './waves-texts.js';

type Sale = Schemas['Sale'];

interface Props {
  sale: Sale;
  /** The merchant needs no second person. */
  isAlone: boolean;
  onClose: () => void;
}

/** Plans the waves of all products, or of one. */
export function EditWaves({ sale, isAlone, onClose }: Props): JSX.Element {
  const t = useWaveTexts();
  const { run, isBusy, error } = useAction();
  const products = sale.items.filter(({ quota }) => quota > 0);
  const [plan, setPlan] = useState(() => planOf(sale, products.length === 1 ? products[0]!.skuId : null));
  const [wasTried, setTried] = useState(false);
  const { skuId, rows } = plan;
  const save = async (): Promise<void> => {
    setTried(true);
    if (planErrors(sale, plan).some(({ at, share }) => at ?? share)) return;
    const body = withRemovals({ items: itemsWith(sale, plan) }, sale);
    const response = await run('updateSale', { path: { id: sale.id }, query: { version: sale.version }, body });
    if (!response.ok) return;
    say(response.value.proposal ? t.proposed : t.saved);
    onClose();
  };
  return (
    <DialogForm title={t.plan} action={t.save} onSend={save} isBusy={isBusy} error={error} onClose={onClose}>
      {sale.state === 'APPROVED' && (sale.proposal || !isAlone) && (
        <p class="notice warn">{sale.proposal ? t.replacesProposal : t.needsApproval}</p>
      )}
      {products.length > 1 && (
        <Select
          label={t.products}
          hint={skuId === null && t.allHint}
          name="product"
          options={[['', t.all], ...products.map((item) => [item.skuId, t.product(item.title, item.quota)] as const)]}
          value={skuId ?? ''}
          onChoose={(chosen) => setPlan(planOf(sale, chosen || null))}
        />
      )}
      {rows.length === 0 ? (
        <p>{t.atOpening}</p>
      ) : (
        <Rows sale={sale} plan={plan} wasTried={wasTried} onChange={setPlan} />
      )}
      <div class="row">
        {rows.length < wavesMax && (rows.length === 0 || restOf(sale, plan) > 1) && (
          <button type="button" name="more" onClick={() => setPlan(withWave(sale, plan))}>
            {t.add}
          </button>
        )}
        {rows.length > 0 && (
          <button type="button" onClick={() => setPlan({ skuId, rows: rows.slice(0, -1) })}>
            {t.remove}
          </button>
        )}
      </div>
    </DialogForm>
  );
}

interface RowsProps {
  sale: Sale;
  plan: WavePlan;
  wasTried: boolean;
  onChange: (plan: WavePlan) => void;
}

function Rows({ sale, plan, wasTried, onChange }: RowsProps): JSX.Element {
  const t = useWaveTexts();
  const { skuId, rows } = plan;
  const errors = wasTried ? planErrors(sale, plan) : [];
  const set = (index: number, change: Partial<WaveRow>): void =>
    onChange({ skuId, rows: rows.map((row, at) => (at === index ? { ...row, ...change } : row)) });
  return (
    <ol>
      {rows.map(({ at, share }, index) => {
        const isLast = index === rows.length - 1;
        const error = errors[index];
        return (
          <li key={index} class="pair">
            <Input
              label={t.wave(index + 1)}
              type="datetime-local"
              name="at"
              value={at}
              error={error?.at && t.errors[error.at]}
              onText={(text) => set(index, { at: text })}
            />
            <Input
              label={skuId === null ? t.percent : t.units}
              name="share"
              inputMode="numeric"
              readOnly={isLast}
              value={isLast ? Math.max(0, restOf(sale, plan)) : share}
              hint={isLast && t.rest}
              error={error?.share && t.errors[error.share]}
              onText={(text) => set(index, { share: text })}
            />
          </li>
        );
      })}
    </ol>
  );
}

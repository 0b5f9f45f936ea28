import { generatedCodesMax, randomCodesCsv } from '@floodgate/contracts/random-code';
import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { Input } from '../../parts/field.js';
import { Form, Submit } from '../../parts/form.js';
import { countIn } from '../../parts/typed.js';
import { useShortage } from '../code-shortage.js';
import { useCodeTexts } from './codes-texts.js';
import { useCodeImport, type Voucher } from './use-code-import.js';

/** Codes that the platform has stored, and never shows again. */
export interface Generated {
  count: number;
  csv: string;
}

interface Props extends Voucher {
  onGenerated: (codes: Generated) => void;
  onClose: () => void;
}

/** Generates codes, by default as many as the voucher lacks. */
export function GenerateCodes({ onGenerated, onClose, ...voucher }: Props): JSX.Element {
  const t = useCodeTexts();
  const { send, isBusy, error } = useCodeImport(voucher);
  const missing = useMissing(voucher);
  const [typed, setTyped] = useState<string | null>(null);
  const [wasTried, setTried] = useState(false);
  const attempt = useRef<Generated | null>(null);
  const text = typed ?? (missing ? String(Math.min(missing, generatedCodesMax)) : '');
  const count = countIn(text, generatedCodesMax);
  const generate = async (): Promise<void> => {
    setTried(true);
    if (count === null || isBusy) return;
    // A request without a response may have stored its codes. So the number stays, and a second attempt sends the same codes.
    setTyped(text);
    const codes = attempt.current?.count === count ? attempt.current : { count, csv: randomCodesCsv(count) };
    attempt.current = codes;
    if (await send({ body: new Blob([codes.csv], { type: 'text/csv' }), rowOf: (line) => line })) onGenerated(codes);
  };
  return (
    <Form class="dialog-form" noValidate onSend={generate}>
      <p>{t.generateHint}</p>
      <Input
        label={t.count}
        hint={missing !== null && (missing > 0 ? t.missing(missing) : t.noneMissing)}
        error={wasTried && count === null ? t.noNumber(generatedCodesMax) : null}
        name="count"
        inputMode="numeric"
        autocomplete="off"
        value={text}
        onText={setTyped}
      />
      <Submit action={t.generate(count)} other={[t.close, onClose]} isBusy={isBusy} error={error} />
    </Form>
  );
}

/** Null while it is unknown. */
function useMissing({ saleId, item }: Voucher): number | null {
  const { value } = useShortage(saleId);
  const short = value?.items[0]?.items.find(({ itemId }) => itemId === item.id);
  return value && (short ? short.units - short.codes : 0);
}

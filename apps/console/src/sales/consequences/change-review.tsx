import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { Dialog } from '../../parts/confirm.js';
import { Form, Submit } from '../../parts/form.js';
import { usePartsTexts } from '../../parts/parts-texts.js';
import { ReasonText } from '../../reasons/reason.js';
import { useEditorTexts } from '../editor/editor-texts.js';
import { useSalesTexts } from '../sales-texts.js';
import { ChangeTable } from '../terms/change-table.js';
import { useConsequenceTexts } from './consequences-texts.js';
import { SecondLook } from './second-look.js';

type Sale = Schemas['Sale'];

/** A mistake in a text or a picture costs nothing, and can be corrected. */
const wording = new Set([
  'title',
  'description',
  'product',
  'options',
  'deliveryNote',
  'sizeGuideUrl',
  'imageUrl',
  'imageUrls',
  'moreImageUrls',
]);

const lossesOf = ({ warnings = [] }: Sale): Schemas['SaleWarning'][] =>
  warnings.filter(({ check }) => check === 'lost-data');

/** Whether a change removes data, moves a price by more than half, or changes the terms of a public sale. @param tried the answer to a dry run */
export function needsReview(tried: Sale): boolean {
  const { changes = [], more = 0 } = tried.preview ?? {};
  if (lossesOf(tried).length > 0 || changes.some(({ isLarge }) => isLarge)) return true;
  return tried.state !== 'DRAFT' && (more > 0 || changes.some(({ field }) => !wording.has(field)));
}

interface Props {
  tried: Sale;
  onAgree: () => void;
  onClose: () => void;
}

/** Shows what the server would change, before it does. */
export function ChangeReview({ tried, onAgree, onClose }: Props): JSX.Element {
  const t = useConsequenceTexts();
  const { loses, save, saveAnyway } = useEditorTexts();
  const { moreChanges } = useSalesTexts();
  const { cancel } = usePartsTexts();
  const { changes = [], more = 0 } = tried.preview ?? {};
  const losses = lossesOf(tried);
  const hasLosses = losses.length > 0;
  const aboutQueue = tried.warnings?.filter(({ check }) => check === 'queue') ?? [];
  return (
    <Dialog title={hasLosses ? loses : t.reviewTitle} onClose={onClose}>
      <Form class="consequence" onSend={onAgree}>
        {[...losses, ...aboutQueue].map((warning) => (
          <div key={warning.detail}>
            <ReasonText of={warning} english={warning.detail} />
          </div>
        ))}
        {tried.state !== 'DRAFT' && <p>{t.atOnce}</p>}
        {changes.length > 0 && <ChangeTable changes={changes} items={tried.items} />}
        {more > 0 && <p>{moreChanges(more)}</p>}
        <SecondLook changes={changes} />
        <Submit action={hasLosses ? saveAnyway : save} isDangerous={hasLosses} other={[cancel, onClose]} />
      </Form>
    </Dialog>
  );
}

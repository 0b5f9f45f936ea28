import {
  accept,
  because,
  fieldError,
  hasRight,
  isRaffle,
  refuseField,
  type Actor,
  type ResponseOf,
  type RequestOf,
  type Outcome,
} from '@floodgate/contracts';
import { Answers, RequestClient } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { notAMerchant } from '../sale/draft/draft.controller.js';
import { keepExclusions, needsExclusions } from '../sale/draft/kept-exclusions.js';
import { LostData } from '../sale/draft/lost-data.js';
import { copiedContent, newDraft } from '../sale/draft/new-draft.js';
import { invalid } from '../sale/draft/sale-input.js';
import type { InputError } from '../sale/draft/sale-input-schema.js';
import { pictureWarnings } from '../sale/pictures.js';
import type { Sale } from '../sale/sale.js';
import { newSaleId } from '../sale/sale-id.js';
import { keyedRequest } from '../sale/keyed-request.js';
import { SaleStore } from '../sale/sale.store.js';
import { isOwner, maySee } from '../sale/sale-transitions.js';
import { withHandOvers } from '../sale/sessions/hand-over.js';
import { chained } from '../sale/sessions/leftovers.js';
import { SaleUnits } from '../sale/units/sale-units.js';
import { isPublic } from '../sale/sale-updates.js';
import { sharingStock } from '../sale/units/shared-stock.js';
import { errorOfSession, readActivity, type ActivityInput } from './activity-input.js';
import { ActivityStore } from './activity.store.js';
import { activityView, noSuchActivity } from './activity-view.js';
import { validateMembers } from './validate-sessions.js';

interface Copies {
  original: Sale | null;
  sales: Sale[];
}

/** A late payment could buy units in one session after its buyer was admitted to the next. */
const refundingLatePayments = (sale: Sale): Sale => ({ ...sale, latePayment: 'refund' });

/** Lets merchants make several sales with one request, and group drafts. */
@Controller()
export class ActivityController {
  constructor(
    private readonly activities: ActivityStore,
    private readonly sales: SaleStore,
    private readonly lostData: LostData,
    private readonly units: SaleUnits,
    private readonly client: RequestClient,
  ) {}

  /**
   * Refuses with `FORBIDDEN`, `INVALID_REQUEST` and `errors`, `IDEMPOTENCY_KEY_REUSED` or `UNAVAILABLE`. Then nothing is stored, unless
   * {@link keepExclusions} has failed.
   */
  @Answers('create-activity')
  async create({ actor, input, key, nowMs }: RequestOf<'create-activity'>): Promise<ResponseOf<'create-activity'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const read = readActivity(input);
    if (!read.ok) return read;
    const { title, saleIds, units, oneSessionPerBuyer, keepExclusions: isWanted } = read.value;
    const copies = await this.copy(read.value, actor);
    if (!copies.ok) return copies;
    const { original, sales } = copies.value;
    const excludes = original ? await needsExclusions(this.client, original.id, sales[0]!.id, isWanted) : accept(false);
    if (!excludes.ok) return excludes;
    const activity = { id: newSaleId(), title, ...(oneSessionPerBuyer ? { oneSessionPerBuyer } : {}) };
    const stored = await this.activities.create(
      activity,
      saleIds,
      actor.accountId,
      keyedRequest(key, [actor.accountId, 'create-activity'], input),
      (drafts) => {
        const all = [...drafts, ...sales].map((sale) => (oneSessionPerBuyer ? refundingLatePayments(sale) : sale));
        const members = withHandOvers(units === 'left' ? chained(all) : all);
        return validateMembers({ saleIds, activity }, members, actor, nowMs) ?? accept(members);
      },
    );
    if (!stored.ok) return stored;
    const view = activityView(stored.value.sales, nowMs);
    if (!view.ok) return view;
    const found = original ? [...pictureWarnings(original), ...(await this.lostData.notCopied(original))] : [];
    const copyIds = stored.value.sales.map(({ id }) => id).filter((id) => !saleIds.includes(id));
    const failure = original && excludes.value && (await keepExclusions(this.client, actor, original.id, copyIds));
    if (failure) return failure;
    const warnings = found.map((warning) => ({ saleId: original!.id, ...warning }));
    return accept({
      ...view.value,
      ...(warnings.length > 0 ? { warnings } : {}),
      ...(stored.value.isNew ? {} : { replayed: true as const }),
    });
  }

  /** Refuses with `NOT_FOUND` if the actor may not see the activity. */
  @Answers('getActivity')
  async get({ actor, nowMs, path: { id: activityId } }: RequestOf<'getActivity'>): Promise<ResponseOf<'getActivity'>> {
    const sales = await this.activities.find(activityId);
    return sales[0] && maySee(sales[0], actor) ? activityView(sales, nowMs) : noSuchActivity();
  }

  /** Makes a draft for each of the `sessions`, but does not store it. */
  private async copy({ copyOf, saleIds, sessions, units }: ActivityInput, actor: Actor): Promise<Outcome<Copies>> {
    if (copyOf === undefined) return accept({ original: null, sales: [] });
    const original = await this.sales.find(copyOf);
    if (!original || !isOwner(original, actor))
      return refuseField('/copyOf', because('sale-to-copy-not-found', { saleId: copyOf }));
    if (isRaffle(original)) return invalid([fieldError('/copyOf', 'raffle-as-session')]);
    if (units === undefined && (original.isCopied || saleIds.length + sessions.length > 1))
      return refuseField('/units', 'session-units-required');
    // A shared stock belongs to the original if that becomes a session itself, and otherwise to the earliest copy.
    const counted = units === 'left' && !saleIds.includes(copyOf) ? await this.units.of(original) : undefined;
    if (counted === null) return refuseField('/units', 'units-purged');
    const openings = sessions.map(({ opensAt }) => Date.parse(opensAt));
    const earliest = openings.indexOf(Math.min(...openings));
    const none = units === 'left' ? original.items.map(() => 0) : undefined;
    const problems: InputError[] = [];
    const sales: Sale[] = [];
    for (const [at, times] of sessions.entries()) {
      const left = at === earliest ? counted?.map((item) => item.left) : undefined;
      const content = copiedContent(original, times, left ?? none);
      if (content.ok) {
        const draft = newDraft(content.value, actor, original);
        // Any other draft is only a template, and has no stock to share.
        sales.push(left && (isPublic(original) || original.stockOf) ? sharingStock(draft, original) : draft);
        continue;
      }
      const { errors = [] } = (content.extra ?? {}) as { errors?: InputError[] };
      problems.push(...errors.map((error) => errorOfSession(error, at)));
    }
    return problems.length > 0 ? invalid(problems) : accept({ original, sales });
  }
}

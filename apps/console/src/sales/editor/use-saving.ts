import type { Refusal, Schemas } from '@floodgate/client';
import { useState } from 'preact/hooks';
import { call } from '../../frame/api.js';
import { useAction } from '../../parts/action.js';
import type { Product } from '../../spreadsheet/products/check.js';
import { needsReview, suggestedPriceRise, type PriceRise } from '../consequences/change-review.js';
import { keepWarnings } from '../sale-warnings.js';
import { conflictOf, isNewer, patchOf, type Conflict, type SaleEdit } from './sale-edit.js';
import { withRemovals } from './with-removals.js';

type Sale = Schemas['Sale'];

export interface Saving {
  isBusy: boolean;
  error: Refusal | null;
  conflict: Conflict | null;
  /** A change to which somebody must agree first: the answer to its dry run, and the version that it was tried on. */
  review: { tried: Sale; newest: Sale; priceRise: PriceRise | undefined } | null;
  /** @param newest the version to which the change is applied. @returns the saved sale, or null if something is in the way */
  save: (newest: Sale, isSure?: boolean, priceRise?: PriceRise) => Promise<Sale | null>;
  forget: () => void;
}

/** Saves a change of a sale, unless somebody else has saved the sale meanwhile. */
export function useSaving(edit: SaleEdit, products: readonly Product[]): Saving {
  const { run, isBusy, error, forget } = useAction();
  const [conflict, setConflict] = useState<Conflict | null>(null);
  const [review, setReview] = useState<Saving['review']>(null);
  const path = { id: edit.opened.id };
  const save: Saving['save'] = async (newest, isSure = false, priceRise) => {
    setConflict(null);
    if (isSure) setReview(null);
    const patch = patchOf(edit, products, newest);
    const send = (dryRun?: true) =>
      run('updateSale', {
        path,
        // The review has named any imports that the change removes.
        query: { dryRun, priceRise, version: newest.version, ...(isSure && { discardImports: true }) },
        body: withRemovals(patch, newest),
      });
    const tried = isSure ? null : await send(true);
    const suggested = tried?.ok && !priceRise && suggestedPriceRise(tried.value, newest);
    if (suggested) return save(newest, false, suggested);
    if (tried?.ok && (priceRise || needsReview(tried.value))) {
      setReview({ tried: tried.value, newest, priceRise });
      return null;
    }
    setReview(null);
    const response = tried && !tried.ok ? tried : keepWarnings(await send());
    if (response.ok) return response.value;
    if (response.status !== 409) return null;
    const theirs = await call('getAdminSale', { path });
    if (!theirs.ok || !isNewer(theirs.value, newest)) return null;
    const found = conflictOf(edit, patch, theirs.value);
    forget();
    // Not every change is a conflict: the platform makes a new version when the sale gets ready, and staff add units.
    if (found.fields.length === 0) return save(theirs.value, isSure, priceRise);
    setConflict(found);
    return null;
  };
  return { isBusy, error, conflict, review, save, forget: () => setReview(null) };
}

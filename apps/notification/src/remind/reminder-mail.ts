import { isRaffle, type MessageSettingsView, type StopPage } from '@floodgate/contracts';
import { oneLine, subjectFor, timeFor } from '../templates/mail-formats.js';
import type { MailContent } from '../templates/mail-content.js';
import { reminderTexts } from './reminder-texts.js';
import type { ClaimedReminder } from './reminder-queue.js';
import type { LinkedReminder } from './reminder.store.js';

type ReminderUpdate = Pick<ClaimedReminder, 'isCalledOff' | 'opensAtMs' | 'toldOpensAtMs'>;

export function kindOf({ isCalledOff, opensAtMs, toldOpensAtMs }: ReminderUpdate): 'reminder' | 'moved' | 'called-off' {
  if (isCalledOff) return 'called-off';
  return toldOpensAtMs === null || toldOpensAtMs === opensAtMs ? 'reminder' : 'moved';
}

export function reminderMailOf(
  update: ReminderUpdate &
    Partial<Pick<ClaimedReminder, 'mode' | 'entriesCloseAtMs'>> & { saleId: string; title: string },
  reader: MessageSettingsView,
  links: { sale: string; stop: string },
): MailContent {
  const usual = reminderTexts(reader.language);
  const t = isRaffle(update) ? { ...usual, ...usual.raffle } : usual;
  const advice = isRaffle(update) ? t.raffle.noHurry(timeFor(update.entriesCloseAtMs!, reader)) : t.comeEarly;
  const kind = kindOf(update);
  const opensAt = timeFor(update.opensAtMs, reader);
  const notified = timeFor(update.toldOpensAtMs ?? update.opensAtMs, reader);
  const { heading, sentences } = {
    reminder: { heading: t.soon, sentences: [t.opensAt(opensAt), advice] },
    moved: { heading: t.moved, sentences: [t.movedTo(opensAt, notified)] },
    'called-off': { heading: t.calledOff, sentences: [t.willNotOpen(notified)] },
  }[kind];
  const title = oneLine(update.title);
  return {
    saleId: update.saleId,
    picture: { itemId: null },
    subject: subjectFor(heading, title, reader),
    heading,
    sentences,
    goods: [title],
    details: [],
    button: kind === 'called-off' ? null : { label: t.goToSale, link: links.sale },
    stop: { reason: t.youAsked, label: t.stop, link: links.stop },
  };
}

export function stopPageOf(reminder: LinkedReminder | undefined, language: string): StopPage {
  const t = reminderTexts(language);
  if (!reminder) return { language, heading: t.unknown, text: t.unknownHint, button: null };
  const title = oneLine(reminder.title ?? '');
  return reminder.isStopped
    ? { language, heading: t.stopped, text: t.stoppedHint(title), button: null }
    : { language, heading: t.stopQuestion, text: t.stopHint(title), button: t.stop };
}

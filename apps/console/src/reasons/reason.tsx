import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { usePartsTexts } from '../parts/parts-texts.js';
import { Technical } from '../parts/technical.js';
import { useLanguage } from '../parts/values.js';
import { isGeneral, problemIn, reasonText, type Keyed } from './reason-text.js';

interface Props {
  of: Keyed | undefined;
  /** The API's own sentence. */
  english: string;
}

/** What the API says about a field, a row or a check, in the console's words. Without a key that it knows, the English sentence. */
export function ReasonText({ of = {}, english }: Props): JSX.Element {
  const t = usePartsTexts();
  const text = reasonText(of, useLanguage());
  if (text === null && !isGeneral(of)) return <span lang="en">{english}</span>;
  const problem = text === null ? english : problemIn(of);
  return (
    <>
      {text ?? t.checkThis}
      {problem !== null && <Technical text={problem} />}
    </>
  );
}

/** The warnings about an uploaded file, each with its key. */
export const uploadWarnings = (upload: Pick<Schemas['CodeImport'], 'warnings' | 'warningReasons'>): Props[] =>
  upload.warnings?.map((english, at) => ({ english, of: upload.warningReasons?.[at] })) ?? [];

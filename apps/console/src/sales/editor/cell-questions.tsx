import { formatMoney } from '@floodgate/client';
import type { JSX } from 'preact';
import { useLanguage } from '../../parts/values.js';
import { Question, rowList } from '../../spreadsheet/columns/question.js';
import type { DecimalMark } from '../../spreadsheet/products/number-text.js';
import {
  decimalsOf,
  factorOf,
  isPrice,
  numerals,
  readAs,
  usualFactors,
  type Doubt,
  type Rules,
} from '../../spreadsheet/products/read-numbers.js';
import { shownText } from '../../spreadsheet/sheet.js';
import { useQuestionTexts } from './question-texts.js';

const examplesShown = 2;
/** More kinds of words than this appear when the first ones are answered. */
const openMax = 5;

interface Props {
  doubts: readonly Doubt[];
  rules: Rules;
  /** Where people find a row in the file. */
  placeOf?: (row: number) => string;
  onChange: (rules: Rules) => void;
}

/** One question for each kind of cell that can mean several things. */
export function CellQuestions({ doubts, placeOf = String, ...props }: Props): JSX.Element {
  const kinds = new Map<string, [Doubt, ...Doubt[]]>();
  for (const doubt of doubts) {
    const key = doubt.about === 'word' ? `word ${doubt.word}` : doubt.about;
    const known = kinds.get(key);
    if (known) known.push(doubt);
    else kinds.set(key, [doubt]);
  }
  let open = 0;
  const shown = [...kinds].filter(([, [{ word }]]) => factorOf(word, props.rules) !== undefined || ++open <= openMax);
  return (
    <>
      {shown.map(([key, cells]) => (
        <CellQuestion key={key} cells={cells} placeOf={placeOf} {...props} />
      ))}
    </>
  );
}

type KindProps = Required<Omit<Props, 'doubts'>> & { cells: readonly [Doubt, ...Doubt[]] };

/** What a cell means, in words. */
function useMeaning(rules: Rules) {
  const t = useQuestionTexts();
  const language = useLanguage();
  return (doubt: Doubt, factor = factorOf(doubt.word, rules) ?? 1, mark: DecimalMark | null = doubt.mark): string => {
    const read = readAs(doubt, { currency: rules.currency, mark }, factor);
    if (typeof read === 'string') return `${shownText(doubt.cell).replace(/\s*\p{L}+\.?$/u, '')} × ${factor}`;
    return isPrice(doubt.field)
      ? formatMoney({ amount: read.value, currency: rules.currency ?? 'EUR' }, language)
      : t.units(read.value);
  };
}

function CellQuestion({ cells, rules, placeOf, onChange }: KindProps): JSX.Element {
  const t = useQuestionTexts();
  const meaning = useMeaning(rules);
  const [first] = cells;
  const { about } = first;
  if (about === 'word') return <WordQuestion cells={cells} rules={rules} placeOf={placeOf} onChange={onChange} />;
  if (about === 'mark')
    return (
      <Question<DecimalMark>
        about={about}
        title={t.meaning(shownText(first.cell), placeOf(first.row))}
        hint={cells.length > 1 ? t.forAll(cells.length) : undefined}
        choices={([',', '.'] as const).map((value) => ({ value, text: meaning(first, undefined, value) }))}
        answer={rules.mark ?? undefined}
        onAnswer={(mark) => onChange({ ...rules, mark })}
      />
    );
  const no = { value: false, text: t.correct };
  if (about === 'free')
    return (
      <Question
        about={about}
        title={t.free(cells.length)}
        hint={t.freeHint(rowList(cells.map(({ row }) => placeOf(row))), cells.length)}
        choices={[{ value: true, text: t.isFree }, no]}
        answer={rules.isFree}
        onAnswer={(isFree) => onChange({ ...rules, isFree })}
      />
    );
  const examples = cells.slice(0, examplesShown).map((one) => `${shownText(one.cell)} → ${meaning(one)}`);
  return (
    <Question
      about={about}
      title={t.round(decimalsOf(rules.currency) === 2)}
      hint={`${t.roundHint(cells.length)} ${examples.join(' · ')}`}
      choices={[{ value: true, text: t.doRound }, no]}
      answer={rules.isRounded}
      onAnswer={(isRounded) => onChange({ ...rules, isRounded })}
    />
  );
}

function WordQuestion({ cells, rules, placeOf, onChange }: KindProps): JSX.Element {
  const t = useQuestionTexts();
  const meaning = useMeaning(rules);
  const [first] = cells;
  const { word } = first;
  if (numerals.has(word)) return <p class="notice">{t.numerals(shownText(first.cell), meaning(first))}</p>;
  const answer = factorOf(word, rules);
  const offered = [usualFactors.get(word) ?? [], 1].flat();
  const set = (factor: number): void => onChange({ ...rules, factors: { ...rules.factors, [word]: factor } });
  return (
    <Question
      about="word"
      title={t.meaning(shownText(first.cell), placeOf(first.row))}
      hint={cells.length > 1 ? t.forAll(cells.length) : undefined}
      choices={offered.map((value) => ({ value, text: meaning(first, value) }))}
      answer={answer}
      onAnswer={set}
    >
      <label>
        <span>
          <b>{t.factor(word)}</b>
          {answer !== undefined && !offered.includes(answer) && (
            <small>{`${shownText(first.cell)} → ${meaning(first)}`}</small>
          )}
        </span>
        <input
          type="number"
          min="1"
          aria-label={t.factorOf(word)}
          value={answer === undefined || offered.includes(answer) ? '' : answer}
          onChange={({ currentTarget: { valueAsNumber } }) =>
            Number.isSafeInteger(valueAsNumber) && valueAsNumber > 0 && set(valueAsNumber)
          }
        />
      </label>
    </Question>
  );
}

import type { JSX } from 'preact';

/** A web address without the punctuation after it. Chinese text follows an address without a space. */
const address = /(https?:\/\/[^\s<>"\u3000-\uffef]*[^\s<>"\u3000-\uffef.,;:!?'’”)])/;

/** A merchant's text, whose web addresses are links. They open in a new tab, so that the page keeps waiting for the buyer's turn. */
export function LinkedText({ text }: { text: string }): JSX.Element {
  return (
    <p dir="auto" class="linked">
      {text.split(address).map((part, at) =>
        at % 2 === 0 ? (
          part
        ) : (
          <a key={at} href={part} target="_blank" rel="noreferrer">
            {part}
          </a>
        ),
      )}
    </p>
  );
}

import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import { addressOf } from '../frame/place.js';
import './sections.css';

/** One of several pages of an area. */
export interface Section {
  /** The first part of the address after the area. */
  path: string;
  title: string;
  about: string;
  show: (props: PageProps) => JSX.Element;
}

type Props = PageProps & { title: string; rows: readonly Section[] };

/** An area that consists of several simple pages. The first one is open at the beginning. */
export function Sections({ title, rows, me, place }: Props): JSX.Element {
  const current = rows.find(({ path }) => path === place.parts[0]) ?? rows[0]!;
  const links = useRef<HTMLElement>(null);
  // On a phone, not all links fit beside each other.
  useEffect(() => {
    links.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'center' });
  }, [current.path]);
  return (
    <>
      <h1>{title}</h1>
      <nav ref={links} class="sections" aria-label={title}>
        {/* These links keep no filters. */}
        {rows.map(({ path, title: name }) => (
          <a key={path} href={addressOf(place.area, [path])} aria-current={path === current.path ? 'page' : undefined}>
            {name}
          </a>
        ))}
      </nav>
      <p class="about">{current.about}</p>
      <current.show key={current.path} me={me} place={place} />
    </>
  );
}

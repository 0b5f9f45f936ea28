'use client';
import { stateFixtures, type StateFixtures } from '@floodgate/client/testing';
import { useEffect, useState } from 'react';
import { DropForm } from '../drop';

const ignore = async (): Promise<void> => {};

export default function States() {
  // Texts can contain local times, which the build cannot know.
  const [fixtures, setFixtures] = useState<Partial<StateFixtures>>({});
  useEffect(() => setFixtures(stateFixtures()), []);
  return Object.entries(fixtures).map(([name, state]) => (
    <section key={name} aria-label={name}>
      <code>{name}</code>
      <DropForm state={state} choose={ignore} act={ignore} cancelPurchase={ignore} />
    </section>
  ));
}

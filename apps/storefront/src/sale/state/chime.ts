let speaker: AudioContext | null = null;

/** Browsers allow sounds only after a click. So the click that switches the sound on also plays it once. */
export function switchSound(isOn: boolean): void {
  speaker = isOn ? (speaker ?? new AudioContext()) : null;
  if (isOn) chime();
}

export const isSoundOn = (): boolean => speaker !== null;

/** Plays two soft notes, if the buyer wants a sound. */
export function chime(): void {
  if (!speaker) return;
  for (const [index, pitch] of [659, 880].entries()) {
    const startsAt = speaker.currentTime + index * 0.22;
    const note = new OscillatorNode(speaker, { frequency: pitch });
    const volume = new GainNode(speaker, { gain: 0 });
    volume.gain.setTargetAtTime(0.25, startsAt, 0.01);
    volume.gain.setTargetAtTime(0, startsAt + 0.1, 0.25);
    note.connect(volume).connect(speaker.destination);
    note.start(startsAt);
    note.stop(startsAt + 1.5);
  }
}

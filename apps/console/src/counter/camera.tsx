import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

/** TypeScript does not know this interface, which Chrome has on Android and macOS. */
declare const BarcodeDetector: new () => { detect(video: HTMLVideoElement): Promise<{ rawValue: string }[]> };

/** Browsers offer cameras only to pages with HTTPS. */
export const canScan = (): boolean => 'BarcodeDetector' in window && 'mediaDevices' in navigator;

const lookEveryMs = 150;

interface Props {
  label: string;
  onCode: (text: string) => void;
  /** The device has no camera, or the person has not allowed it. */
  onFailure: () => void;
}

/** Shows the back camera until it sees a code. The picture stays on the device. */
export function Camera({ label, ...handlers }: Props): JSX.Element {
  const video = useRef<HTMLVideoElement>(null);
  const newest = useRef(handlers);
  newest.current = handlers;
  useEffect(() => {
    const stop = new AbortController();
    scan(video.current!, stop.signal).then(
      (text) => text !== null && newest.current.onCode(text),
      () => stop.signal.aborted || newest.current.onFailure(),
    );
    return () => stop.abort();
  }, []);
  return <video ref={video} class="camera" aria-label={label} muted playsInline />;
}

/** Returns the first code, or null after the signal. The camera is off then. */
async function scan(video: HTMLVideoElement, signal: AbortSignal): Promise<string | null> {
  const detector = new BarcodeDetector();
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment' } });
  try {
    if (signal.aborted) return null;
    video.srcObject = stream;
    await video.play();
    while (!signal.aborted) {
      const [code] = await detector.detect(video);
      if (code?.rawValue && !signal.aborted) return code.rawValue;
      await new Promise((resolve) => setTimeout(resolve, lookEveryMs));
    }
    return null;
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}

import sharp from 'sharp';

interface PhotoOptions {
  /** Of the shoe. */
  colour?: string;
  /** Another number moves the shoe. */
  seed?: number;
  width?: number;
  height?: number;
}

/** A JPEG like a phone's photo of a shoe: 12 megapixels and some megabytes, with a woven fabric and the noise of a sensor. */
export async function photo({
  colour = '#d9531e',
  seed = 0,
  width = 4_000,
  height = 3_000,
}: PhotoOptions = {}): Promise<Buffer> {
  const scene = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 400 300" width="1200" height="900">
    <radialGradient id="wall"><stop stop-color="#f6f2ea"/><stop offset="1" stop-color="#d8d0c2"/></radialGradient>
    <pattern id="weave" width="3" height="3" patternUnits="userSpaceOnUse" patternTransform="rotate(35)">
      <rect width="3" height="3" fill="${colour}"/><rect width="2" height="1" opacity=".25"/></pattern>
    <rect width="400" height="300" fill="url(#wall)"/>
    <g transform="rotate(${((seed * 7) % 21) - 6} 200 170)">
      <ellipse cx="205" cy="226" rx="160" ry="9" opacity=".15"/>
      <path d="M52 196q-8-60 8-100q40 36 82-14q62 72 176 88q34 8 36 30z" fill="url(#weave)"/>
      <path d="M48 192q150 14 308 4q6 22-22 26H62q-18-4-14-30z" fill="#fbfaf7" stroke="#bbb"/>
      <path d="M160 104l-14 16m34-2l-14 16m35-4l-13 16m35-6l-12 16" stroke="#fff" stroke-width="4" stroke-linecap="round"/>
    </g></svg>`;
  const noise = { type: 'gaussian', mean: 128, sigma: 5 } as const;
  const grain = { create: { width: 500, height: 500, channels: 3, background: '#888', noise } } as const;
  return sharp(await sharp(Buffer.from(scene)).png({ compressionLevel: 0 }).toBuffer())
    .resize(width, height)
    .composite([{ input: await sharp(grain).png({ compressionLevel: 0 }).toBuffer(), tile: true, blend: 'hard-light' }])
    .jpeg({ quality: 92 })
    .toBuffer();
}

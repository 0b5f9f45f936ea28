import type { ReactNode } from 'react';
import { Controls } from './controls';
import './style.css';

export const metadata = { title: 'Floodgate with Next.js' };

export default function Layout({ children }: { children: ReactNode }) {
  return (
    <html lang="en">
      <body>
        <main>{children}</main>
        <Controls />
      </body>
    </html>
  );
}

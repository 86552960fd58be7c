/**
 * Every sign that the screens use, once a page. The build writes them into index.html (vite.config.ts),
 * so that they cost no script; `<Glyph/>` and drawn `<use>` name them. A glyph takes the colour of what it stands
 * in; what a sign means is in FACE's table of marks.
 */
import type { ReactElement } from 'react'

const CURVE = { fill: 'none', stroke: 'currentColor', strokeLinecap: 'round' } as const
const LINE = { ...CURVE, strokeLinejoin: 'round' } as const
const SOLID = { fill: 'currentColor', stroke: 'currentColor', strokeLinejoin: 'round' } as const

export function GlyphSprite(): ReactElement {
  return (
    <svg className="sprite" width="0" height="0" aria-hidden="true" focusable="false">
      <defs>
        {/* happenings */}
        <symbol id="e-drop" viewBox="0 0 20 20">
          <circle cx="10" cy="10" r="9" fill="var(--loss)" />
          <path
            d="M6.4 6.4l7.2 7.2M13.6 6.4l-7.2 7.2"
            stroke="var(--surface)"
            strokeWidth="2.4"
            strokeLinecap="round"
          />
        </symbol>
        <symbol id="e-crash" viewBox="0 0 20 20">
          <path d="M10 .8 19.2 10 10 19.2.8 10z" fill="var(--loss)" />
          <path d="M11.2 4.2 6.6 10.8h3l-.9 5 4.7-6.8h-3z" fill="var(--surface)" />
        </symbol>
        <symbol id="e-ok" viewBox="0 0 20 20">
          <circle cx="10" cy="10" r="9" fill="var(--reply)" />
          <path d="M5.8 10.4l2.9 2.9 5.6-6.1" {...LINE} stroke="var(--surface)" strokeWidth="2.3" />
        </symbol>
        <symbol id="e-full" viewBox="0 0 20 20">
          <rect x="2.5" y="3" width="6.5" height="14" rx="1.5" fill="var(--busy)" />
          <rect x="11" y="3" width="6.5" height="14" rx="1.5" fill="var(--busy)" />
        </symbol>
        <symbol id="e-copy" viewBox="0 0 20 20">
          <rect
            x="3.5"
            y="3.5"
            width="13"
            height="13"
            rx="2"
            fill="var(--kernel)"
            stroke="var(--busy)"
            strokeWidth="1.5"
          />
          <path
            d="M7 1.5v2M13 1.5v2M7 16.5v2M13 16.5v2M1.5 7h2M1.5 13h2M16.5 7h2M16.5 13h2"
            stroke="var(--busy)"
            strokeWidth="1.5"
          />
        </symbol>
        <symbol id="e-user" viewBox="0 0 20 20">
          <circle cx="10" cy="6.4" r="3.6" fill="none" stroke="var(--ink)" strokeWidth="1.7" />
          <path
            d="M3.2 17.6c.6-3.8 3.2-5.6 6.8-5.6s6.2 1.8 6.8 5.6"
            {...CURVE}
            stroke="var(--ink)"
            strokeWidth="1.7"
          />
        </symbol>
        <symbol id="e-diff" viewBox="0 0 20 20">
          <path d="M10 1.2 18.8 10 10 18.8 1.2 10z" fill="var(--ink)" />
        </symbol>
        {/* chrome */}
        <symbol id="i-mark" viewBox="0 0 24 24">
          <circle cx="12" cy="12" r="10.5" fill="none" stroke="currentColor" strokeWidth="2" />
          <path d="M1.5 12h21" stroke="currentColor" strokeWidth="2" />
          <rect x="6.5" y="6.2" width="3.6" height="3.6" rx=".8" fill="currentColor" />
          <rect x="13.9" y="6.2" width="3.6" height="3.6" rx=".8" fill="currentColor" />
          <rect x="10.2" y="14.4" width="3.6" height="3.6" rx=".8" fill="currentColor" />
        </symbol>
        <symbol id="i-share" viewBox="0 0 16 16">
          <path
            d="M6.8 9.2 9.2 6.8M7.5 4.7l1.3-1.3a2.7 2.7 0 0 1 3.8 3.8l-1.3 1.3M8.5 11.3l-1.3 1.3a2.7 2.7 0 0 1-3.8-3.8l1.3-1.3"
            strokeWidth="1.5"
            {...CURVE}
          />
        </symbol>
        <symbol id="i-present" viewBox="0 0 16 16">
          <path
            d="M1.5 2.5h13M2.5 2.5v8h11v-8M8 10.5v2M5 14.5l3-2 3 2"
            strokeWidth="1.5"
            {...LINE}
          />
        </symbol>
        <symbol id="i-first" viewBox="0 0 16 16">
          <path d="M3.5 3v10M12.5 3.5 6.5 8l6 4.5z" strokeWidth="1.5" {...SOLID} />
        </symbol>
        <symbol id="i-back" viewBox="0 0 16 16">
          <path d="M10.5 3 5 8l5.5 5" strokeWidth="2" {...LINE} />
        </symbol>
        <symbol id="i-fwd" viewBox="0 0 16 16">
          <path d="M5.5 3 11 8l-5.5 5" strokeWidth="2" {...LINE} />
        </symbol>
        <symbol id="i-beat" viewBox="0 0 16 16">
          <path d="M12.5 3v10M3.5 3.5l6 4.5-6 4.5z" strokeWidth="1.5" {...SOLID} />
        </symbol>
        <symbol id="i-play" viewBox="0 0 16 16">
          <path d="M4.5 2.5v11l9-5.5z" strokeWidth="1.2" {...SOLID} />
        </symbol>
        <symbol id="i-fork" viewBox="0 0 16 16">
          <path
            d="M2 8h4M6 8c3 0 3-4.5 6-4.5h2M6 8c3 0 3 4.5 6 4.5h2"
            strokeWidth="1.5"
            {...CURVE}
          />
        </symbol>
        <symbol id="i-tick" viewBox="0 0 16 16">
          <path d="M3 8.5l3.3 3.3L13 4.5" strokeWidth="2" {...LINE} />
        </symbol>
      </defs>
    </svg>
  )
}

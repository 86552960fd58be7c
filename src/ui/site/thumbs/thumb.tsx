/** The pictures of the gallery's cards. Each loads when it comes near the screen. */
import { type ReactElement, type RefObject, useEffect, useRef, useState } from 'react'
import { Shapes } from '../../drawing/picture/shapes.tsx'
import type { Shape } from '../../drawing/picture/sketch.ts'
import { type Film, FRAME_MS } from './film.ts'
import { loadFilm } from './load-film.ts'

/** The last frame stays for this many more. */
const REST = 25

function useIsNear(ref: RefObject<Element | null>): boolean {
  const [isNear, setNear] = useState(false)
  useEffect(() => {
    const observer = new IntersectionObserver(
      (changes) => setNear(changes.at(-1)?.isIntersecting ?? false),
      { rootMargin: '300px' },
    )
    if (ref.current) observer.observe(ref.current)
    return () => observer.disconnect()
  }, [ref])
  return isNear
}

/** It shows the film's last frame until it has played. */
export function Thumb({
  id,
  plays = false,
}: {
  readonly id: string
  readonly plays?: boolean
}): ReactElement {
  const ref = useRef<HTMLDivElement>(null)
  const isNear = useIsNear(ref)
  const [film, setFilm] = useState<Film>()
  const [ticks, setTicks] = useState(plays ? 0 : -1)
  useEffect(() => {
    if (!isNear || film || !ref.current) return undefined
    return loadFilm(id, ref.current, setFilm)
  }, [id, isNear, film])
  useEffect(() => {
    if (!plays || !isNear || !film) return undefined
    const timer = setInterval(
      () => setTicks((n) => (n + 1) % (film.frames.length + REST)),
      FRAME_MS,
    )
    return () => clearInterval(timer)
  }, [plays, isNear, film])
  return (
    <div ref={ref} className="thumb" aria-hidden="true" translate="no">
      {film && (
        <svg
          viewBox={`0 0 ${film.width} ${film.height}`}
          className="self-styled"
          aria-hidden="true"
        >
          {(film.frames[ticks] ?? film.frames.at(-1))?.map(({ transform, shapes }, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a panel is its place
            <g key={i} transform={transform}>
              <Shapes
                sketch={{
                  width: 0,
                  highlights: [],
                  shapes: shapes.map((n) => film.shapes[n] as Shape),
                }}
              />
            </g>
          ))}
        </svg>
      )}
    </div>
  )
}

/** When the diagram is laid out anew, its events slide from their old places, so that the eye can follow them. */
import { type RefObject, useLayoutEffect, useRef } from 'react'
import { NONE } from '../../../simulation/trace/record.ts'
import type { PictureRun } from './moment.ts'
import type { Panel } from './scene.ts'

const SLIDE: KeyframeAnimationOptions = { duration: 400, easing: 'ease-out', composite: 'add' }

/** Returns the ref of the picture. Nothing slides when `framing` changes, because a drag must follow the pointer. */
export function useSliding(
  runs: readonly PictureRun[],
  panels: readonly Panel[],
  framing: string,
): RefObject<SVGSVGElement | null> {
  const picture = useRef<SVGSVGElement>(null)
  const trace = runs.length === 1 ? runs[0]?.model.trace : undefined
  const last = useRef({ trace, framing, places: new Map<number, number>() })
  useLayoutEffect(() => {
    const before = last.current
    const {
      x: left = 0,
      scale = 1,
      sketch,
    } = panels.find((each) => each.sketch.events.size > 0) ?? {}
    const places = new Map(
      [...(sketch?.events.values() ?? [])].map(({ record, x }) => [record, left + x * scale]),
    )
    last.current = { trace, framing, places }
    if (!trace || trace !== before.trace || framing !== before.framing) return
    const moveOf = (record: number, x: number): number => (before.places.get(record) ?? x) - x
    // In a picture that scrolls, new events and the playhead come in with the latest of the others.
    const known = [...places].filter(([record]) => record !== NONE && before.places.has(record))
    const latest = sketch?.scrolls ? known.sort(([a], [b]) => a - b).at(-1) : undefined
    for (const [record, x] of places) {
      const isNew = record === NONE || !before.places.has(record)
      const offset = (isNew ? (latest ? moveOf(...latest) : 0) : moveOf(record, x)) / scale
      if (Math.abs(offset) < 1 || matchMedia('(prefers-reduced-motion: reduce)').matches) continue
      for (const shape of picture.current?.querySelectorAll(`[data-event="${record}"]`) ?? [])
        shape.animate({ translate: [`${offset}px`, '0px'] }, SLIDE)
    }
  }, [panels, trace, framing])
  return picture
}

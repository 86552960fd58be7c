/** The Timeline and Wire tabs: the picture's runs to scale, with zooming and rows that unfold. */
import {
  type KeyboardEvent,
  type ReactElement,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { useSize } from '../controls/use-size.ts'
import { keepLast } from '../picture/last-scene.ts'
import type { PictureProps } from '../picture/lesson-svg.tsx'
import { useApp, useAppStore } from '../store/context.ts'
import { drawnTimeline, moveTimeline } from '../store/pictures/timeline-zoom.ts'
import { lastTime } from '../store/runs/on-screen.ts'
import { Overview } from './overview.tsx'
import { type Settings, timelineScale, timelineScenes } from './scene.ts'
import { TimelineSvg } from './timeline-svg.tsx'
import { useGestures } from './use-gestures.ts'
import './timeline.css'

interface Props extends Pick<PictureProps, 'runs' | 'selection' | 'onPick'> {
  readonly tab: Settings['tab']
}

const PAN_KEYS: Readonly<Record<string, number>> = { ArrowLeft: 0.25, ArrowRight: -0.25 }

/** A zoomed range moves along when the cursor leaves it. */
function useFollowing(time: number): void {
  const store = useAppStore()
  const before = useRef(time)
  useEffect(() => {
    const { timeRange, playing } = store.getState()
    const hasMoved = before.current !== time
    before.current = time
    if (!hasMoved || !timeRange || (time >= timeRange.from && time <= timeRange.to)) return
    const duration = timeRange.to - timeRange.from
    const from = Math.max(0, Math.round(time - duration * (playing ? 0.1 : 0.5)))
    store.setState({ timeRange: { from, to: from + duration } })
  }, [store, time])
}

export function Timeline({ tab, ...picture }: Props): ReactElement {
  const store = useAppStore()
  const settings = {
    tab,
    timeRange: useApp((s) => s.timeRange),
    unfolded: useApp((s) => s.unfolded),
    lanesFirst: useApp((s) => s.document?.view?.lanesFirst),
  }
  const ref = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(ref)
  const [layOut] = useState(() => keepLast(timelineScenes()))
  const { runs } = picture
  const scale = timelineScale(runs, { width, height })
  const scene =
    width > 0 && runs.length > 0
      ? layOut(runs, { width: width / scale, height: height / scale }, settings)
      : null
  const scrolls = scene !== null && scene.height * scale > height + 1
  const time = runs[0]?.cursor.time ?? 0
  const end = Math.ceil(1.08 * Math.max(0, ...runs.map(({ model }) => lastTime(model.trace))))
  useLayoutEffect(() => {
    if (scene) drawnTimeline.set(store, { range: scene.range, x: scene.x, cursor: time, end })
    return () => void drawnTimeline.delete(store)
  })
  useFollowing(time)
  useGestures(ref, (factor, shift) => {
    if (!scene) return
    const { left, right } = scene
    moveTimeline(store, factor, (shift / scale + (factor - 1) * left) / (right - left))
  })
  const onKeyDown = (event: KeyboardEvent): void => {
    const shift = event.shiftKey && PAN_KEYS[event.key]
    if (!shift) return
    moveTimeline(store, 1, shift)
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <>
      <section
        ref={ref}
        className="timeline"
        data-overflows={scrolls}
        aria-label={tab === 'wire' ? 'Wire' : 'Timeline'}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls and pans it
        tabIndex={0}
        onKeyDown={onKeyDown}
      >
        {scene && (
          <TimelineSvg {...picture} scene={scene} scale={scale} width={width} scrolls={scrolls} />
        )}
      </section>
      {scene && runs[0] ? (
        <Overview
          model={runs[0].model}
          range={scene.range}
          end={Math.max(end, scene.range.to)}
          left={scene.left * scale}
          width={(scene.right - scene.left) * scale}
        />
      ) : null}
    </>
  )
}

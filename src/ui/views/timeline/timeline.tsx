/** The Timeline and Wire tabs: the picture's runs over time, with zooming and rows that unfold. */

import {
  type KeyboardEvent,
  memo,
  type ReactElement,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { isZoomed } from '../../../sharing/links/chosen-range.ts'
import { useSize } from '../../drawing/controls/use-size.ts'
import { keepLast } from '../../drawing/picture/last-scene.ts'
import type { PictureProps } from '../../drawing/picture/lesson-svg.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { isClocked } from '../../store/modes/mode.ts'
import { drawnTimeline, followCursor, moveTimeline } from '../../store/pictures/timeline-zoom.ts'
import { lastTime } from '../../store/runs/on-screen.ts'
import { isSmallSession, isWholeSession, mayBeElastic, type Settings } from './arrange.ts'
import { pageSettings, withAuthorsRows } from './authored-runs.ts'
import { levelOf } from './level-view.ts'
import { Overview } from './overview.tsx'
import { sandboxScene } from './sandbox/scene.ts'
import { presentedScales, timelineScale, timelineScenes } from './scene.ts'
import { ScrollBar } from './scroll-bar.tsx'
import { TimelineSvg } from './timeline-svg.tsx'
import { useGestures } from './use-gestures.ts'
import { useVisibleChange } from './use-visible-change.ts'
import './timeline.css'

interface Props extends Pick<PictureProps, 'runs' | 'selection' | 'onPick'> {
  readonly tab: Settings['tab']
}

const KeptSvg = memo(TimelineSvg)

const PAN_KEYS: Readonly<Record<string, number>> = { ArrowLeft: 0.25, ArrowRight: -0.25 }

/** The return to another `view` restores both its cursor and its range, and so moves nothing. */
function useFollowing(time: number, isSandbox: boolean, view: string): void {
  const store = useAppStore()
  const before = useRef({ time, view })
  useLayoutEffect(() => {
    const { time: previous, view: previousView } = before.current
    before.current = { time, view }
    if (previous !== time && previousView === view) followCursor(store, previous, isSandbox)
  }, [store, time, isSandbox, view])
}

export function Timeline({ tab, ...picture }: Props): ReactElement {
  const store = useAppStore()
  useApp((s) => s.timelineAxis)
  const settings = {
    ...pageSettings(store.getState()),
    tab,
    hasEndings: tab === 'timeline',
    timeRange: useApp((s) => s.timeRange),
    unfolded: useApp((s) => s.unfolded),
    lanesFirst: useApp((s) => s.document?.view?.lanesFirst),
    // A Sandbox of operations has a scene of its own, but only for one run.
    isLive: useApp(
      ({ mode }) =>
        isClocked(mode) && tab === 'timeline' && (mode.kind === 'shell' || picture.runs.length > 1),
    ),
  }
  const ref = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(ref)
  const [layOut] = useState(() => keepLast(timelineScenes()))
  const [presentedScale] = useState(presentedScales)
  const [follow] = useState(() => keepLast(sandboxScene))
  const runs = useVisibleChange(withAuthorsRows(store.getState(), picture.runs), settings.isLive)
  const isInside = !!levelOf(runs[0])
  const isSandbox =
    !isInside && tab === 'timeline' && runs.length === 1 && !!runs[0]?.step?.show?.sandbox
  const isPresented = useApp((s) => s.presenting) && !isSandbox && width > 0 && runs.length > 0
  const scale = (isPresented ? presentedScale : timelineScale)(runs, { width, height }, settings)
  const size = { width: width / scale, height: height / scale }
  const scene =
    width > 0 && runs.length > 0 ? (isSandbox ? follow : layOut)(runs, size, settings) : null
  const scrolls = scene !== null && scene.height * scale > height + 1
  const time = runs[0]?.cursor.time ?? 0
  const hidesFuture = isSandbox || settings.isLive
  const hasOverview =
    isZoomed(settings.timeRange) &&
    !hidesFuture &&
    !isInside &&
    !(tab === 'timeline' && isWholeSession(runs))
  const last = hidesFuture ? time : Math.max(0, ...runs.map(({ model }) => lastTime(model.trace)))
  const isOver = time >= (levelOf(runs[0])?.to ?? Number.POSITIVE_INFINITY)
  const end = Math.ceil(1.08 * last)
  useLayoutEffect(() => {
    if (scene) drawnTimeline.set(store, { ...scene, cursor: time, end, isOver })
    return () => void drawnTimeline.delete(store)
  })
  const canSwitch =
    isSandbox || mayBeElastic(runs, settings) || isSmallSession(runs, settings, size.width)
  const drawnAxis = canSwitch && scene ? (scene.axis.isElastic ? 'events' : 'time') : null
  useLayoutEffect(() => store.setState({ drawnAxis }), [store, drawnAxis])
  useFollowing(time, isSandbox, levelOf(runs[0])?.name ?? (hidesFuture ? 'sandbox' : 'steps'))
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
          <KeptSvg
            {...picture}
            runs={runs}
            scene={scene}
            scale={scale}
            width={width}
            scrolls={scrolls}
          />
        )}
      </section>
      {scene?.isLong ? <ScrollBar scene={scene} /> : null}
      {scene && runs[0] && hasOverview ? (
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

/** Follows one mouse, finger or pen at a time over a picture, and tells a click from a drag. */
import { type RefObject, useEffect, useEffectEvent, useState } from 'react'
import type { Lane } from '../../drawing/picture/lanes.ts'
import { pointIn } from '../../drawing/picture/pointer.ts'
import type { Point } from '../../drawing/picture/sketch.ts'
import type { Pointing } from './pointing.ts'

/** A shorter drag is a click. */
const LEAST_DRAG = 8

interface Pointer {
  readonly at: Point
  /** Where it was pressed. */
  readonly from?: Point
  readonly isDrag?: boolean
}

interface Press {
  readonly id: number
  readonly type: string
  readonly from: Point
  /** Whether it began on a lane or an arrowhead. */
  readonly canDrag: boolean
  isDrag: boolean
}

interface Surface {
  readonly pointing: Pointing
  readonly byHand: boolean
}

function swallow(event: Event): void {
  event.preventDefault()
  event.stopPropagation()
}

class Gestures {
  private readonly svg: SVGSVGElement
  private readonly surface: () => Surface
  private readonly show: (pointer: Pointer | null) => void
  private press: Press | null = null
  /** Pointers that are down but have no effect, such as a resting hand or a cancelled drag. */
  private readonly ignored = new Set<number>()
  /** Browsers send a click even after a drag, and a finger or pen has left the picture by then. */
  private nextClick: 'opens' | 'ignored' | 'usual' = 'usual'

  constructor(svg: SVGSVGElement, surface: Gestures['surface'], show: Gestures['show']) {
    this.svg = svg
    this.surface = surface
    this.show = show
  }

  listen(signal: AbortSignal): void {
    const { svg } = this
    svg.addEventListener('pointerdown', (event) => this.onDown(event), { signal })
    svg.addEventListener('pointermove', (event) => this.onMove(event), { signal })
    svg.addEventListener('pointerleave', (event) => this.onLeave(event), { signal })
    svg.addEventListener('click', (event) => this.onClick(event), { signal })
    svg.addEventListener('contextmenu', (event) => this.onContextMenu(event), { signal })
    svg.addEventListener('touchstart', (event) => this.onTouch(event), { signal, passive: true })
    // A pointer may be released outside the picture.
    for (const type of ['pointerup', 'pointercancel'] as const)
      addEventListener(type, (event) => this.onRelease(event), { signal, capture: true })
    addEventListener('keydown', (event) => this.onKey(event), { signal, capture: true })
  }

  private end(): void {
    this.press = null
    this.show(null)
  }

  private cancel(): void {
    if (this.press) this.ignored.add(this.press.id)
    this.end()
  }

  private laneUnder(event: MouseEvent): Lane | undefined {
    const isTaken = (event.target as Element).closest(
      '[data-type="message"], [data-type="choice"], [data-type="fold"], [data-type="scroll"], .lane-add',
    )
    return isTaken ? undefined : this.surface().pointing.laneAt(pointIn(this.svg, event))
  }

  private onDown(event: PointerEvent): void {
    const { pointerId: id, pointerType: type } = event
    // A finger gives way to a pen or mouse, as it may be a resting hand, and to a second finger, which pinches.
    if (this.press?.type === 'touch' || this.press?.id === id) this.cancel()
    if (this.press || !event.isPrimary) {
      this.ignored.add(id)
      return
    }
    this.ignored.delete(id)
    if (event.button !== 0) return
    const { pointing, byHand } = this.surface()
    const at = pointIn(this.svg, event)
    const canDrag = Boolean(pointing.laneAt(at) || pointing.headAt(at))
    // Otherwise the picture is panned.
    if (canDrag && (byHand || pointing.entryAt(at) || pointing.headAt(at))) event.preventDefault()
    this.press = { id, type, from: at, canDrag, isDrag: false }
    this.show(canDrag ? { at, from: at } : null)
  }

  private follow(press: Press, event: PointerEvent): Point {
    const at = pointIn(this.svg, event)
    press.isDrag ||= Math.hypot(at[0] - press.from[0], at[1] - press.from[1]) > LEAST_DRAG
    return at
  }

  private onMove(event: PointerEvent): void {
    const { press } = this
    if (!press) {
      const at = pointIn(this.svg, event)
      const isOver = this.laneUnder(event) || this.surface().pointing.headAt(at)
      this.show(event.buttons === 0 && isOver ? { at } : null)
    }
    if (press?.id !== event.pointerId) return
    // The release was missed, as when another window came to the front.
    if (event.buttons === 0) {
      this.end()
      return
    }
    const at = this.follow(press, event)
    if (!press.canDrag) return
    if (press.isDrag) this.svg.setPointerCapture(press.id)
    this.show({ at, from: press.from, isDrag: press.isDrag })
  }

  private onLeave({ pointerId }: PointerEvent): void {
    if (!this.press || this.press.id === pointerId) this.cancel()
  }

  private onRelease(event: PointerEvent): void {
    const { press } = this
    this.nextClick = this.ignored.delete(event.pointerId) ? 'ignored' : 'usual'
    if (press?.id !== event.pointerId) return
    this.end()
    if (event.type === 'pointercancel' || !press.canDrag) return
    const at = this.follow(press, event)
    this.nextClick = press.isDrag ? 'ignored' : 'opens'
    if (press.isDrag) this.surface().pointing.drop(this.svg, press.from, at)
  }

  private onClick(event: MouseEvent): void {
    // A click without a count comes from the keyboard or a screen reader.
    if (this.nextClick === 'ignored' && event.detail > 0) swallow(event)
    if (this.nextClick === 'opens') this.openMenu(event)
    this.nextClick = 'usual'
  }

  private onContextMenu(event: PointerEvent): void {
    // To the browser, a resting hand is a long press.
    if (event.pointerType === 'touch' && this.ignored.has(event.pointerId)) swallow(event)
    else {
      this.cancel()
      this.openMenu(event)
    }
  }

  /** A hand beside a pen must not reach the handler of pinches. */
  private onTouch(event: TouchEvent): void {
    if (this.press && this.press.type !== 'touch') event.stopPropagation()
  }

  private onKey(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || !this.press?.canDrag) return
    event.preventDefault()
    this.cancel()
  }

  private openMenu(event: MouseEvent): void {
    const lane = this.laneUnder(event)
    if (!lane) return
    const { pointing } = this.surface()
    const at = pointIn(this.svg, event)
    event.preventDefault()
    pointing.open(this.svg, lane, at, { entry: pointing.entryAt(at) })
  }
}

/** Returns the function that stops it. A closure of the hook would keep the first picture's run alive. */
function listenOn(
  svg: SVGSVGElement | null,
  surface: () => Surface,
  show: (pointer: Pointer | null) => void,
): () => void {
  const listening = new AbortController()
  if (svg) new Gestures(svg, surface, show).listen(listening.signal)
  return () => listening.abort()
}

export function usePointer(
  svg: RefObject<SVGSVGElement | null>,
  pointing: Pointing,
  byHand: boolean,
): Pointer | null {
  const [pointer, setPointer] = useState<Pointer | null>(null)
  const surface = useEffectEvent((): Surface => ({ pointing, byHand }))
  useEffect(() => listenOn(svg.current, surface, setPointer), [svg])
  return pointer
}

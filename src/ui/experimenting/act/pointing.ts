/** What a click or a drag on the lanes means. */

import type { StoreApi } from 'zustand/vanilla'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { injectedIn } from '../../../analysis/lesson/records.ts'
import type { Offer } from '../../../simulation/trace/calls.ts'
import type { Intervention } from '../../../simulation/trace/run-inputs.ts'
import { anchorIn } from '../../drawing/controls/anchor.ts'
import { isOnLane, type Lane } from '../../drawing/picture/lanes.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import type { Panel } from '../../drawing/picture/scene.ts'
import type { Point } from '../../drawing/picture/sketch.ts'
import type { ActionMenu } from '../../store/action-menu.ts'
import type { AppState, Store } from '../../store/app-state.ts'
import {
  delayFurther,
  editIntervention,
  isByHandHere,
  presentOf,
  readyTimeOf,
} from '../../store/changes/by-hand.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { experimentHere } from '../../store/modes/mode.ts'
import { mayUse } from '../../store/scenario.ts'
import { type Arrowhead, arrowheadAt } from './arrowheads.ts'
import { ask, offersNaming } from './asking.ts'

const REACH = 13
/** An entry can also be held by the label to the right of its handle. */
const LABEL_REACH = 40

type Lanes = readonly Lane[]

interface Handle {
  readonly entry: Intervention
  readonly lane: Lane
  readonly x: number
}

/** A timer's name follows that of its machine, and a receiver's that of its message. */
export const entityOf = ({ action, target }: Intervention): string =>
  target.split(action === 'fire' ? '/' : '@')[0] ?? ''

/** The user's entries on machines, as far as they are in view. */
function handlesOf(state: AppState, { trace }: LessonModel, lanes: Lanes): Handle[] {
  const own = experimentHere(state) ? userFaults(state) : []
  const injected = own[0] ? injectedIn(trace, state.run?.interventions ?? []) : []
  return injected.flatMap(({ record, intervention }) => {
    const entry = own.find((each) => each === intervention)
    const lane =
      entry &&
      lanes.find(
        ({ machine, right, xOf }) =>
          machine === entityOf(entry) && (xOf(record, entry.time) ?? 0) <= right,
      )
    const x =
      lane && !entry.typedOn && entry.time <= state.cursor.time && lane.xOf(record, entry.time)
    return x ? { entry, lane, x } : []
  })
}

interface Drag {
  readonly head?: Arrowhead | null
  readonly delay?: ReturnType<Arrowhead['delayTo']> | undefined
  readonly moved?: Intervention | undefined
  readonly to?: Lane
  readonly offers: readonly Offer[]
}

export class Pointing {
  readonly handles: readonly Handle[]
  readonly headAt: (at: Point) => Arrowhead | null
  private readonly store: StoreApi<Store>
  private readonly lanes: Lanes

  constructor(store: StoreApi<Store>, run: PictureRun, panels: readonly Panel[], lanes: Lanes) {
    this.store = store
    this.lanes = lanes
    this.handles = handlesOf(store.getState(), run.model, lanes)
    this.headAt = (at) => (mayUse(store.getState(), 'delay') ? arrowheadAt(run, panels, at) : null)
  }

  laneAt([x, y]: Point, reach = REACH): Lane | undefined {
    return this.lanes
      .filter((each) => isOnLane(each, [x, y], reach))
      .sort((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))[0]
  }

  entryAt(at: Point): Intervention | undefined {
    const isNear = ({ lane, x }: Handle): boolean =>
      lane === this.laneAt(at) && at[0] > x - 12 && at[0] < x + LABEL_REACH
    return this.handles.findLast(isNear)?.entry
  }

  /** In a story, a place beyond the cursor would give the future away. */
  timeAt(lane: Lane, x: number): number {
    const state = this.store.getState()
    const time = lane.timeAt(x) ?? presentOf(state)
    return isByHandHere(state)
      ? Math.max(time, readyTimeOf(state))
      : Math.min(time, presentOf(state))
  }

  /** A drag leads to another machine, which some operations may name, or else delays an arrowhead or moves an entry. */
  dragOf(from: Point, at: Point): Drag {
    const [lane, to, head] = [this.laneAt(from), this.laneAt(at, 3 * REACH), this.headAt(from)]
    if (lane && to && to.machine !== lane.machine && Math.abs(at[1] - from[1]) > REACH)
      return { to, offers: offersNaming(this.store.getState(), lane.machine, to.machine) }
    const delay = head && at[0] > Math.max(from[0], head.tip[0]) ? head.delayTo(at[0]) : undefined
    return { head, delay, moved: to && this.entryAt(from), offers: [] }
  }

  drop(svg: SVGSVGElement, from: Point, at: Point): void {
    const lane = this.laneAt(from)
    const { delay, moved, to, offers } = this.dragOf(from, at)
    const [offer, other] = offers
    if (delay) return delayFurther(this.store.getState(), delay)
    if (!lane) return
    if (moved) {
      const { cut: _cut, ...entry } = moved
      const index = this.store.getState().inputs?.interventions.indexOf(moved) ?? -1
      if (index >= 0)
        editIntervention(this.store, index, { ...entry, time: this.timeAt(lane, at[0]) })
    } else if (to && offer?.args.length === 1 && !other)
      ask(this.store, lane.machine, offer, [to.machine], this.timeAt(lane, from[0]))
    else if (to && offer) this.open(svg, lane, from, { other: to.machine })
  }

  open(svg: SVGSVGElement | null, lane: Lane, at: Point, more: Partial<ActionMenu>): void {
    const { x, y } = new DOMPoint(...at).matrixTransform(svg?.getScreenCTM() ?? undefined)
    // Beyond the last event, the menu acts at the instant on screen.
    const time = lane.timeAt(at[0]) === null ? {} : { time: this.timeAt(lane, at[0]) }
    // It opens below the lane, so that the lane's events stay in view.
    const anchor = anchorIn(svg ?? document.body, new DOMRect(x - REACH / 2, y + REACH, REACH, 0))
    const subject = { entity: lane.machine }
    this.store
      .getState()
      .openMenu({ subject, anchor, isOnLane: true, mark: at[0], ...time, ...more })
  }
}

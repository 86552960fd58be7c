/** Makes a figure's machines and messages selectable, and names the failures that its own text does not. */

import { describeItem } from '../../../../analysis/lesson/events.ts'
import type { Edge, Figure } from '../../../../analysis/lesson/figure.ts'
import type { LateCopy } from '../../../../analysis/lesson/figure-plan.ts'
import { type LiveMachine, machineAt } from '../../../../analysis/lesson/live.ts'
import { progressAt } from '../../../../analysis/sandbox/progress.ts'
import { type Moment, progressOf } from '../moment.ts'
import {
  type Box,
  boxAround,
  centreOf,
  overlap,
  type Point,
  pathThrough,
  type Sketch,
} from '../sketch.ts'
import { textWidth } from '../text.ts'
import { TONES } from '../tones.ts'

const TAG = 19
/** The failed machines that are named beside the title. */
const ABSENT_MAX = 2

interface Place {
  readonly machine: LiveMachine
  readonly box: Box
  /** What is written in it or around it. */
  readonly text: string
  /** The shape that lists the machine, such as a state. */
  readonly listedIn?: string | undefined
}

export class LiveShapes {
  private readonly sketch: Sketch
  private readonly moment: Moment
  private readonly machines: Figure['machines']
  private readonly inside: Figure['inside']
  private readonly places: Place[] = []
  private readonly arrows = new Map<Edge, { points: readonly Point[]; label?: Box }>()

  constructor(sketch: Sketch, moment: Moment, { machines, inside }: Figure) {
    this.sketch = sketch
    this.moment = moment
    this.machines = machines
    this.inside = inside
  }

  machineOf(key: string): LiveMachine | undefined {
    return this.machines?.get(key)
  }

  /** A machine's label as a crash in this run will make it, so that an axis beside it keeps its scale. */
  longest(label: string): string {
    const { outages, trace } = this.moment.model
    return outages.some(({ host }) => trace.nameOf(host) === label) ? `${label} crashed` : label
  }

  isDown(key: string): boolean {
    return this.machineOf(key)?.failure === 'crashed'
  }

  /** Says where the shape with this id or label is. Nothing happens unless it stands for a machine. */
  place(key: string, box: Box, text = key, listedIn?: string): void {
    const machine = this.machineOf(key)
    if (machine) this.places.push({ machine, box, text, listedIn })
  }

  /** Makes a shape select the record that it stands for, if there is one. */
  placeRecord(record: number | undefined, box: Box, label: string): void {
    if (record === undefined) return
    const { trace } = this.moment.model
    const entity = trace.nameOf(trace.entity(record))
    this.sketch.targets.push({ type: 'event', entity, record, label, description: label, box })
  }

  /** Places each name of a centred list such as "P1, P2". */
  placeList(list: string, [x, y]: Point, size: number, listedIn?: string): void {
    let left = x - textWidth(list, size) / 2
    for (const name of list.split(', ')) {
      const width = textWidth(name, size)
      const box = { x: left + 2, y: y - size / 2 - 2, width: width - 4, height: size + 4 }
      this.place(name, box, name, listedIn)
      left += textWidth(`${name}, `, size)
    }
  }

  /** How much of its way a message in transit has covered, from 0 to 1. */
  progress(edge: Edge): number | undefined {
    const [{ moment }, { live }] = [this, edge]
    // A message that is kept back near its sender would seem to point at a lane on its way.
    if (this.lateCopyOf(edge)) return undefined
    if (live && moment.show.mode === 'sandbox' && live.arrival.at >= moment.prefix)
      return progressAt(moment.model, live.item, live.arrival, moment)
    return live && (progressOf(moment, live.item.at, live.arrival.at) - 0.3) / 0.7
  }

  placeArrow(edge: Edge, points: readonly Point[]): void {
    if (edge.live) this.arrows.set(edge, { points })
  }

  /** In a scenario, the fault that keeps an edge's message back. */
  private lateCopyOf({ live, moving }: Edge): LateCopy | undefined {
    if (!live || !moving) return undefined
    const { host: receiver } = live.arrival.to
    return this.moment.show.plan?.late.find(
      ({ at, host = receiver }) => at === live.item.at && host === receiver,
    )
  }

  /** An arrow without a label says that a fault keeps its message back, and from whom. */
  withLateLabel(edge: Edge): Edge {
    const late = edge.label ? undefined : this.lateCopyOf(edge)
    return late ? { ...edge, label: `${late.word} for ${edge.live?.arrival.to.name}` } : edge
  }

  placeLabel(edge: Edge, label: Box): void {
    const arrow = this.arrows.get(edge)
    if (arrow) arrow.label = label
  }

  /** Call this last, so that the tags avoid the figure's text. */
  finish(): void {
    const { sketch, places } = this
    const { model, prefix } = this.moment
    for (const place of places) {
      const { name, failure } = place.machine
      const own = places.filter(({ machine }) => machine.name === name)
      const isTagged = place === own[0] && name !== this.inside
      if (failure && isTagged && !own.some(({ text }) => text.includes(failure)))
        this.tag(place, failure)
      const description = [name, place.listedIn, failure].filter(Boolean).join(', ')
      sketch.targets.push({
        type: 'machine',
        entity: name,
        label: name,
        description,
        box: place.box,
      })
    }
    for (const [{ live }, { points, label }] of this.arrows) {
      if (!live) continue
      const { item, arrival } = live
      sketch.tips.set(arrival.at, points.at(-1) as Point)
      sketch.targets.push({
        type: 'message',
        entity: model.trace.nameOf(item.entity),
        record: item.at,
        label: item.label,
        description: describeItem({ ...item, arrivals: [arrival] }, prefix),
        box: label ?? boxAround(points[points.length >> 1] as Point, 12, 12),
        path: pathThrough(...points),
      })
    }
  }

  /**
   * Names the failures that no shape can carry: that of the machine whose inside is shown and, without the cards, those of
   * the machines that the figure leaves out. Returns the width used.
   */
  drawBesideTitle([right, y]: Point, size: number): number {
    const { model, prefix, show } = this.moment
    if (!this.machines) return 0
    const drawn = this.places.map(({ machine }) => machine.host)
    const absent = (show.cards === false ? model.cards : [])
      .map(({ host }) => host)
      .filter((host) => host < model.trace.entityCount && !drawn.includes(host))
    const whole = this.inside === undefined ? [] : [model.trace.find(this.inside)]
    const failed = [...new Set([...absent, ...whole])]
      .map((host) => machineAt(model, host, prefix))
      .filter(({ failure }) => failure)
    let x = right
    for (const { name: entity, failure } of failed.slice(-ABSENT_MAX)) {
      const isCount = failed.length > ABSENT_MAX && x === right
      const isAlike = failed.every((each) => each.failure === failure)
      const more = ` and ${failed.length - ABSENT_MAX} more ${isAlike ? failure : 'failed'}`
      const text = `${entity}${isCount ? more : ` ${failure}`}`
      const width = textWidth(text, size) + 12
      const box = { x: x - width, y: y - size / 2 - 4, width, height: size + 8 }
      this.sketch.say(text)
      this.sketch.rect(box, TONES.loss, box.height / 2)
      this.sketch.text(centreOf(box), text, { size, bold: true, anchor: 'middle', ink: 'loss-ink' })
      this.sketch.targets.push({ type: 'machine', entity, label: entity, description: text, box })
      x -= width + 8
    }
    return right - x
  }

  private tag({ box, machine }: Place, failure: string): void {
    const { sketch } = this
    const [x, y] = centreOf(box)
    const width = textWidth(failure, TAG - 7) + 10
    const [across, down] = [(box.width + width) / 2 - 2, (box.height + TAG) / 2 - 3]
    const sides = [0, 1, -1].flatMap((dx) => [-1, 1, 0].map((dy) => [dx, dy] as const))
    const candidates = sides
      .filter(([dx, dy]) => dx !== 0 || dy !== 0)
      .map(([dx, dy]) => boxAround([x + dx * across, y + dy * down], width, TAG))
    const isClear = (tag: Box): boolean =>
      this.places.every((other) => other.box === box || !overlap(other.box, tag))
    const place = sketch.firstFree([...candidates.filter(isClear), ...candidates])
    sketch.say(`${machine.name} ${failure === 'crashed' ? 'has' : 'is'} ${failure}`)
    if (place)
      sketch.chip(place, failure, 'loss', this.moment.highlights.of(failure, machine.name), 9)
    else sketch.line([box.x, box.y + box.height], [box.x + box.width, box.y], { stroke: 'loss' })
  }
}

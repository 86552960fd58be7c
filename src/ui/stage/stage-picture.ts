/** The whole stage at an instant as a picture: one run, or two beside one another. */
import { blockSays, type Rack } from '../../analysis/disks/rack.ts'
import { stageAt } from '../../analysis/stage/stage-at.ts'
import type { StageModel } from '../../analysis/stage/stage-model.ts'
import type { Parameter } from '../../document/document.ts'
import type { RecordIndex } from '../../trace/record.ts'
import type { Mark, RunView, Store } from '../store/app-state.ts'
import { comparedRunTitle } from './compared-run-title.ts'
import type { RackLook } from './draw-cell.ts'
import type { Box } from './label-places.ts'
import { drawRoom, liesAnyhow } from './room-scene.ts'
import {
  group,
  path,
  rect,
  Scene,
  type SceneInput,
  STOPS,
  type TracedObject,
  words,
} from './scene.ts'
import type { Sizes } from './sizes.ts'
import type { SvgNode } from './svg-patch.ts'
import { drawUpright } from './upright-scene.ts'

/** Below this the cable stands up. */
const NARROW = 720

export interface StagePicture {
  readonly nodes: readonly SvgNode[]
  /** Everything that can be pointed at, in the order of the stops. */
  readonly tracedObjects: readonly TracedObject[]
  readonly says: string
  /** For the canvas behind. */
  readonly racks: readonly RackLook[]
}

type Shown = Pick<
  Store,
  'run' | 'other' | 'cursor' | 'selection' | 'hover' | 'document' | 'playing'
>

export function pictureOf(
  state: Shown,
  width: number,
  height: number,
  sizes: Sizes,
  since: readonly [RecordIndex, RecordIndex],
): StagePicture {
  const whole = { x: 0, y: 0, w: width, h: height }
  const { run, other } = state
  if (!run || width < 40 || height < 40)
    return { nodes: [], tracedObjects: [], says: 'Stage', racks: [] }
  const model = modelOf(state, run)
  if (!other) {
    const its = { run, model, beside: null, frame: whole, comparedRun: null, since: since[0] }
    const comparedRun = half(state, sizes, its)
    return { ...comparedRun, tracedObjects: inOrder(comparedRun.tracedObjects) }
  }
  const upright = width < NARROW * sizes.unit
  const boxes = halves(whole, upright)
  const head = 44 * sizes.unit
  const its = { run, model, frame: below(boxes[0], head), since: since[0] }
  const beside = modelOf(state, other)
  const others = { run: other, model: beside, frame: below(boxes[1], head), since: since[1] }
  const one = half(state, sizes, { ...its, beside, comparedRun: 1 }, upright)
  const two = half(state, sizes, { ...others, beside: model, comparedRun: 2 }, upright)
  const [x, y] = upright ? [0, height / 2] : [width / 2, 0]
  const line = upright ? `M0 ${y}H${width}` : `M${x} 0V${height}`
  const titles = boxes.map((box, i) =>
    title(box, i === 0 ? [run, other] : [other, run], i, sizes, state.document?.switches),
  )
  return {
    nodes: [
      path('halves', 'part-line', line),
      ...titles,
      group('future 1', { role: 'group', 'aria-label': 'Future 1' }, ...one.nodes),
      group('future 2', { role: 'group', 'aria-label': 'Future 2' }, ...two.nodes),
    ],
    tracedObjects: [...inOrder(one.tracedObjects), ...inOrder(two.tracedObjects)],
    says: `Two runs. 1: ${one.says} 2: ${two.says}`,
    racks: [...one.racks, ...two.racks],
  }
}

function modelOf({ cursor }: Shown, run: RunView): StageModel {
  return stageAt(run, run.trace.prefix(cursor), cursor.time)
}

interface Half extends Pick<SceneInput, 'frame' | 'comparedRun' | 'since' | 'beside'> {
  readonly run: RunView
  readonly model: StageModel
}

function half(
  state: Shown,
  sizes: Sizes,
  { run, model, ...its }: Half,
  upright = its.frame.w < NARROW * sizes.unit,
): StagePicture {
  const { trace, setup } = run
  const { playing, selection } = state
  const scene = new Scene({ ...its, trace, sizes, playing, selected: selection?.entity })
  if (upright && !liesAnyhow(scene, model, setup)) drawUpright(scene, model, setup)
  else drawRoom(scene, model, setup)
  addRing(scene, state.hover, 'ring hovered', 'hover')
  addRing(scene, state.selection, 'ring', 'selection')
  const { tracedObjects, racks } = scene
  return { nodes: scene.nodes(), tracedObjects, says: summary(model), racks }
}

/** A ring with a gap round what a mark means: a gap in the ground's colour, then the ring. */
function addRing(scene: Scene, mark: Mark | null, className: string, key: string): void {
  const object = scene.find(mark)
  if (!object) return
  const by = 4 * scene.unit
  const layer = object.stop === 'host' ? 'host-rings' : 'rings'
  const around = ({ x, y, w, h }: Box) => ({ x: x - by, y: y - by, w: w + 2 * by, h: h + 2 * by })
  scene.add(layer, rect(key, className, around(object.box), object.corner + by))
  object.box.others?.forEach((other, i) => {
    scene.add(layer, rect(`${key} ${i + 2}`, className, around(other), object.corner + by))
  })
}

function title(
  box: Box,
  [run, beside]: readonly [RunView, RunView],
  i: number,
  sizes: Sizes,
  parameters: readonly Parameter[] = [],
): SvgNode {
  const u = sizes.unit
  const [x, y] = [box.x + 36 * u, box.y + 27 * u]
  const text = comparedRunTitle(run, beside, parameters).find(
    (candidate) => sizes.width(candidate, 'name') < box.w - 80 * u,
  )
  const disc: SvgNode = {
    tag: 'circle',
    key: 'disc',
    attributes: { class: 'disc', cx: x, cy: y, r: 12 * u },
  }
  return group(
    `title ${i + 1}`,
    {},
    disc,
    words('number', 't-on mid', x, y + 4.6 * u, String(i + 1)),
    ...(text ? [words('title', 't-title', x + 22 * u, y + 5 * u, text)] : []),
  )
}

function halves(whole: Box, upright: boolean): readonly [Box, Box] {
  const { x, y, w, h } = whole
  if (upright)
    return [
      { x, y, w, h: h / 2 },
      { x, y: y + h / 2, w, h: h / 2 },
    ]
  return [
    { x, y, w: w / 2, h },
    { x: x + w / 2, y, w: w / 2, h },
  ]
}

function below(box: Box, head: number): Box {
  return { ...box, y: box.y + head, h: box.h - head }
}

function inOrder(tracedObjects: readonly TracedObject[]): TracedObject[] {
  return [...tracedObjects].sort(
    (one, other) => STOPS.indexOf(one.stop) - STOPS.indexOf(other.stop),
  )
}

function badBlocks(rack: Rack | null): string[] {
  return (rack?.disks ?? []).flatMap((disk) =>
    disk.blocks.filter(({ state }) => state !== 'good').map((block) => blockSays(disk, block)),
  )
}

/** The picture in a sentence, for who does not see it. */
function summary(model: StageModel): string {
  const n = model.hosts.length
  const machines = n === 1 ? 'One machine' : `${n} machines`
  const waves = model.waves.map((wave) => `${wave.title}.`)
  const what = waves.length > 0 ? waves.join(' ') : 'No signal is on the cable.'
  const torn = model.hosts.flatMap(({ rack }) => badBlocks(rack))
  const bad = torn.length > 0 ? ` ${torn.join('. ')}.` : ''
  return n === 1 && model.hosts[0]?.rack
    ? `${machines}.${bad}`
    : `${machines} on one cable. ${what}${bad}`
}

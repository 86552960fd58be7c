/** What must keep its place, its order and its size through a lesson's slides, in Present at 1280×720. */
import { RULES_FIGURE } from '../../simulation/trace/run-rules.ts'
import { withoutExtraFigure } from '../../ui/drawing/picture/composition.ts'
import { legibleRulesHeight } from '../../ui/drawing/picture/figures/rules.ts'
import { sizeBeforeZoom } from '../../ui/drawing/picture/legible-height.ts'
import { momentOf } from '../../ui/drawing/picture/moment.ts'
import { type Panel, scaleFor, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { overlap } from '../../ui/drawing/picture/sketch.ts'
import type { Settings } from '../../ui/views/timeline/arrange.ts'
import { timelineScale, timelineScenes } from '../../ui/views/timeline/scene.ts'
import { SLIDE_SIZES, type Slide } from './slides.ts'

const TIMELINE = { width: 860, height: 399 }
const LEAST_TYPE = 14
const SETTINGS = { tab: 'timeline', unfolded: [] } as const
const FIT_RUN = { from: 0, to: 1, fitsRun: true }
/** In px: the room that an arrow and its label use. */
const ARROW_ROOM = 30
const LEAST_PERCENT = 15

function timelineProblems({ runs: all }: Slide, timeRange: Settings['timeRange']): string[] {
  const runs = withoutExtraFigure(all)
  const scale = timelineScale(runs, TIMELINE)
  const size = { width: TIMELINE.width / scale, height: TIMELINE.height / scale }
  const { panels, left, right, height } = timelineScenes()(runs, size, { ...SETTINGS, timeRange })
  const problems = panels.flatMap(({ rows }, i) => {
    const hosts = runs[i].model.cards.map(({ host }) => host)
    const places = rows.map(({ node }) => hosts.indexOf(node?.host)).filter((each) => each >= 0)
    return places.some((each, n) => each < places[n - 1])
      ? ['the rows and cards differ in order']
      : []
  })
  const tracks = panels.flatMap(({ rows }) => rows.map(({ name }) => name))
  if (tracks.includes('Phase') && tracks.some((name) => /^(Transaction|T\d+)$/.test(name)))
    problems.push('a transaction’s phase has a row of its own')
  const targets = panels.flatMap(({ sketch }) => sketch.targets)
  const arrows = targets
    .filter(({ path }) => path)
    .map(({ path }) => path.match(/(?<=[ML])[\d.]+/g).map(Number))
  const work = targets.filter(({ bar, box }) => bar && box.width < (right - left) / 2)
  const used = [...arrows, ...work.map(({ box }) => [box.x, box.x + box.width])]
  const isUsed = (x) =>
    used.some((xs) => Math.min(...xs) - ARROW_ROOM < x && x < Math.max(...xs) + ARROW_ROOM)
  const share = Array.from({ length: 100 }, (_, i) => left + ((right - left) * i) / 100).filter(
    isUsed,
  ).length
  // No scale can spread what is sent at one instant.
  const sent = panels[0].sketch.targets.filter(({ path }) => path)
  const takesTime = new Set(sent.map(({ record }) => runs[0].model.trace.time(record))).size > 1
  if (arrows.length > 2 && takesTime && share < LEAST_PERCENT)
    problems.push(`the events use ${share} % of the width`)
  if (runs.length > 1 && height > size.height + 1) problems.push('the second run is cut off')
  return problems
}

/** The Diagram's cards, with their scale on the screen. */
function machinesOf({ runs }: Slide): Panel[] {
  const size = SLIDE_SIZES[1]
  const zoom = scaleFor(size)
  return sceneOf(runs, undefined, { width: size.width / zoom, height: size.height / zoom })
    .filter(({ name }) => name.endsWith('Machines'))
    .map((panel) => ({ ...panel, scale: panel.scale * zoom }))
}

const cardsOf = ({ sketch }: Panel) => sketch.targets.filter(({ type }) => type === 'machine')

function smallLabels(panel: Panel): string[] {
  return panel.sketch.shapes
    .filter((shape) => shape.type === 'text')
    .filter(({ size }) => size * panel.scale < LEAST_TYPE)
    .filter(({ box }) => cardsOf(panel).some((card) => overlap(card.box, box)))
    .map(({ text }) => `“${text}” is too small`)
}

/** Cards stand in for a declared stage that has no room. A lesson's own steps must never need that. */
function stageProblems({ runs }: Slide): string[] {
  if (!runs[0].model.stage || runs[0].step.show?.cards === false) return []
  const hasStage = (size): boolean => {
    const zoom = scaleFor(size)
    return sceneOf(runs, undefined, { width: size.width / zoom, height: size.height / zoom }).some(
      ({ sketch }) => sketch.isStage && sketch.shapes.some(({ layer }) => layer),
    )
  }
  return SLIDE_SIZES.every(hasStage) ? [] : ['the stage gives way to cards']
}

/** Whether the slide has rules that would not be legible in the room of the history that they replace. */
function needsRoomForRules({ runs: [run] }: Slide): boolean {
  if (run.step.figures?.join() !== RULES_FIGURE) return false
  const size = sizeBeforeZoom(SLIDE_SIZES[1], scaleFor(SLIDE_SIZES[1]))
  // Without a range, because the stage would give way to a long one too.
  const step = { to: run.step.to, show: run.step.show, figures: ['sequence'] }
  const { x, y } = sceneOf([{ ...run, step }], undefined, size).at(-1)
  return legibleRulesHeight(momentOf(run, run.step), size.width - x) > size.height - y
}

export function placeProblems(slides: readonly Slide[]): string[] {
  const known = new Map<unknown, Map<string, number>>()
  return slides.flatMap((slide) => {
    const before = known.get(slide.run.trace) ?? new Map()
    const panels = machinesOf(slide)
    // Machines that fill the picture, or that must give way to the rules, are laid out anew.
    const fills = slide.runs[0].step.figures?.join() === 'topology'
    const isBand = slide.runs.length === 1 && !fills && !needsRoomForRules(slide)
    const cards = new Map(
      (isBand ? panels : []).flatMap(cardsOf).map(({ entity, box }) => [entity, box.x]),
    )
    known.set(slide.run.trace, new Map([...before, ...cards]))
    const moved = [...cards].filter(([name, x]) => Math.abs((before.get(name) ?? x) - x) > 1)
    return [
      ...timelineProblems(slide, null),
      ...timelineProblems(slide, FIT_RUN).map((problem) => `after Fit run, ${problem}`),
      ...stageProblems(slide),
      ...panels.flatMap(smallLabels),
      ...moved.map(([name]) => `the card of ${name} moves`),
    ].map((problem) => `${slide.name}: ${problem}`)
  })
}

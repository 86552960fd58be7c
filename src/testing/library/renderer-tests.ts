// The requirements on pictures hold in every lesson, also after random faults. A run is shared by all requirements.
import { expect, test } from 'vitest'
import { drawFailure } from '../../ui/drawing/picture/failures.ts'
import { scaleFor, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { distanceTo, Sketch } from '../../ui/drawing/picture/sketch.ts'
import { routeUpTo } from '../../ui/drawing/picture/stage/routes.ts'
import { pointsOf } from '../audit/labels.ts'
import { appliedFaults } from '../runs/applied-faults.ts'
import { cacheForRun } from './cached-runs.ts'
import { diagramsOf } from './drawn-diagram.ts'
import { labelsAvoidOtherArrows, legibilityProblems } from './legibility-requirements.ts'
import { sampledRuns } from './sampled-runs.ts'
import {
  causesGoLast,
  diagramOf,
  exchangesAreWhole,
  failureSigns,
  highlightsKeepColour,
  orderIsTrue,
  rangeIsDrawn,
  repeatsFold,
} from './sequence-requirements.ts'
import { SLIDE_SIZES, slidesOf } from './slides.ts'
import { TIMING_REQUIREMENTS } from './timing-requirements.ts'

/** Without the number that an arrow on a stage may have. */
const labelOf = ({ full }) => full?.replace(/^\d+\. /, '')

/** In px, from an arrow to the text of its label. */
const LABEL_DISTANCE = 45

/** Filled in advance, because one system's lessons may not show every fate. */
const fatesBySign = new Map(
  ['lost', 'refused', 'cut off'].map((fate) => {
    const sketch = new Sketch(40, 40)
    drawFailure(sketch, [20, 20], fate)
    return [sketch.shapes[0].d.replace(/^M[\d. ]+/, ''), fate]
  }),
)

function failuresDiffer(picture) {
  return failureSigns(picture).flatMap(([fate, sign]) => {
    // Where signs lie on top of each other, it is not known which belongs to this arrow.
    if (sign === 'several') return []
    if (sign === 'none') return [`a message that is ${fate} has no sign`]
    const other = fatesBySign.get(sign) ?? fate
    fatesBySign.set(sign, other)
    return other === fate ? [] : [`${fate} looks like ${other}`]
  })
}

const untruthsOf = (diagram) =>
  Object.entries(TIMING_REQUIREMENTS).flatMap(([name, requirement]) =>
    requirement(diagram).map((wrong) => `${name}: ${wrong}`),
  )

/** On a stage, the copies of a multicast leave one point, and share one label. */
function multicastsFork({ sketch: { isStage, shapes, targets } }) {
  const messages = isStage ? targets.filter(({ type }) => type === 'message') : []
  const [first] = messages
  if (messages.length < 2 || messages.some(({ record }) => record !== first.record)) return []
  const trails = shapes.filter(({ layer, d }) => layer === 'trails' && !d?.endsWith('Z'))
  const origins = new Set(trails.map(({ d }) => d.split('L')[0]))
  const labels = shapes.filter((shape) => labelOf(shape) === first.label)
  return [
    ...(origins.size > 1 ? [`${first.label} has ${origins.size} origins`] : []),
    ...(labels.length > 1 ? [`${first.label} has ${labels.length} labels`] : []),
  ]
}

/** On a stage, the label of a stopped message touches its dashed arrow or stands by the sign at its end. */
function stoppedLabelsAreNear({ sketch: { isStage, shapes, targets } }) {
  const trails = shapes.filter(({ layer, d }) => layer === 'trails' && d && !d.endsWith('Z'))
  const stubs = trails.filter(({ weight }) => weight === 1.5)
  if (!isStage || stubs.length === 0) return []
  const points = trails.flatMap(({ d }) => {
    const [route] = pointsOf(d)
    return Array.from({ length: 41 }, (_, i) => routeUpTo(route, i / 40).at(-1))
  })
  const labels = targets.filter(({ type }) => type === 'message').map(({ label }) => label)
  return shapes
    .filter((shape) => !shape.layer && labels.includes(labelOf(shape)))
    .filter(({ box }) => points.every((point) => distanceTo(box, point) > LABEL_DISTANCE))
    .map(({ full }) => `${full} floats far from its arrow`)
}

/** A lesson's diagram has a bar for each wait that its author names, and no shaded band. */
function waitsAreNamed({ range, layout, drawn }) {
  const hasBar = ({ lane }) =>
    drawn.some(({ item }) => item.node.name === lane && /^waited /.test(item.stages?.[0]?.text))
  return [
    ...(layout.waits ?? []).map(({ text }) => `a pause of ${text} has a band`),
    ...(range?.waits ?? [])
      .filter((wait) => !hasBar(wait))
      .map(({ lane }) => `${lane}’s wait has no bar`),
  ]
}

/** A timeout that follows a loss stands at the end of a bar, unless an axis shows the time. */
function timeoutsHaveWaits({ layout, drawn }) {
  const items = layout.axis ? [] : drawn.map(({ item }) => item)
  const followsLoss = ({ at }) =>
    items.some(({ arrivals }) => arrivals.some((each) => each.lost && each.at < at))
  const endsBar = ({ node, at }) =>
    items.some((bar) => bar.type === 'span' && bar.node === node && bar.at < at && at <= bar.end)
  return items
    .filter((item) => item.label === 'timeout' && followsLoss(item) && !endsBar(item))
    .map(({ node }) => `${node.name}’s timeout has no wait`)
}

/** Each takes a sampled picture, and lists what is wrong with it. */
const REQUIREMENTS = {
  orderIsTrue,
  exchangesAreWhole,
  causesGoLast,
  repeatsFold,
  failuresDiffer,
  highlightsKeepColour,
  rangeIsDrawn,
  timing: (picture) => untruthsOf(diagramOf(picture)),
}

/** Each slide at each size. The tests share these drawings. */
export const drawnSlides = (document) =>
  cacheForRun(document, {}, 'drawn slides', async () =>
    (await slidesOf(document)).flatMap(({ name, runs }) =>
      SLIDE_SIZES.map((size) => {
        const [width, height] = [size.width / scaleFor(size), size.height / scaleFor(size)]
        const panels = sceneOf(runs, undefined, { width, height })
        return { name: `${name} at ${size.width} px`, runs, panels }
      }),
    ),
  )

export function testRenderer(document) {
  test('no slide misstates who sent a message, or when, and none hides a label', async () => {
    const violations = (await drawnSlides(document)).flatMap(({ name, runs, panels }) => {
      // A protocol's broadcast is a separate message to each node.
      const forks = runs[0].model.setup.protocol ? [] : panels.flatMap(multicastsFork)
      const floating = panels.flatMap(stoppedLabelsAreNear)
      const diagrams = diagramsOf(runs, panels)
      const illegible = [
        ...legibilityProblems(panels, diagrams),
        ...panels.flatMap(labelsAvoidOtherArrows),
      ]
      const waits = [...diagrams.flatMap(waitsAreNamed), ...diagrams.flatMap(timeoutsHaveWaits)]
      return [...diagrams.flatMap(untruthsOf), ...waits, ...forks, ...floating, ...illegible].map(
        (wrong) => `${wrong} (${name})`,
      )
    })
    expect(violations).toEqual([])
  })
}

export function testRandomPictures(document) {
  test('the renderer meets its requirements', async () => {
    const runs = await sampledRuns(document)
    expect(runs.flatMap(({ faults, run }) => appliedFaults(faults, run.summary))).not.toEqual([])
    const pictures = runs.flatMap((run) => run.pictures)
    const violations = pictures.flatMap((picture) =>
      Object.entries(REQUIREMENTS).flatMap(([name, requirement]) =>
        requirement(picture).map((wrong) => `${name}: ${wrong} (${picture.name})`),
      ),
    )
    expect(violations).toEqual([])
  })
}

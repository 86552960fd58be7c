/** Every figure of a lesson is live, also after random faults. The expectations come from the trace, not the figure. */
import { expect, test } from 'vitest'
import { fateOf } from '../../analysis/lesson/cable.ts'
import { nowAt } from '../../analysis/lesson/figure.ts'
import { edgesOf } from '../../analysis/lesson/figure-entities.ts'
import { latest } from '../../analysis/lesson/sorted.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { fitFigure } from '../../ui/drawing/picture/figures/figure.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { momentOf } from '../../ui/drawing/picture/moment.ts'
import { growBox, overlap } from '../../ui/drawing/picture/sketch.ts'
import { appliedFaults } from '../runs/applied-faults.ts'
import { cachedBeginning } from './cached-runs.ts'
import { EVENTS, FAULTY_RUNS, PICTURE_SIZE } from './sampled-runs.ts'

const textsOf = ({ shapes }) => shapes.filter(({ type }) => type === 'text')

function crashedHosts({ trace, setup }, prefix) {
  const isDown = ({ entity }) =>
    trace
      .recordsOf(entity, 0, prefix)
      .map((record) => trace.read(record).type)
      .findLast((type) => type === 'crash' || type === 'reboot') === 'crash'
  return setup.hosts.filter(isDown)
}

function namesCanBeSelected({ model, figure, sketch }) {
  // In these, a name is a value: the owner of a key, or the sender in a header.
  if (!['graph', 'ring', 'sets', 'events', 'layers'].includes(figure.type)) return []
  const labels = [figure.lanes, figure.nodes, figure.members, figure.columns]
    .flatMap((each) => each ?? [])
    .filter(({ machine }) => machine !== '')
    .map((each) => each.label ?? each.id ?? each)
  return model.setup.hosts
    .filter(({ name }) => labels.includes(name))
    .filter(({ name }) => !sketch.targets.some(({ entity }) => entity === name))
    .map(({ name }) => `${name} cannot be selected`)
}

function crashesAreShown({ model, figure, prefix, sketch }) {
  // The rules draw no machines, only the tags of those that run.
  if (figure.type === 'rules') {
    const tags = figure.roles.flatMap(({ rules }) => rules).flatMap(({ tags }) => tags)
    return crashedHosts(model, prefix)
      .filter(({ name }) => tags.includes(name))
      .map(({ name }) => `${name} has crashed, but keeps its tag`)
  }
  const texts = textsOf(sketch)
  return crashedHosts(model, prefix).flatMap(({ name, entity }) => {
    const boxes = sketch.targets.filter((each) => each.entity === name).map(({ box }) => box)
    const near = (by) =>
      texts.filter(({ box }) => boxes.some((own) => overlap(growBox(own, by), box)))
    const cards = model.cards.filter(({ host }) => host === entity)
    const states = cards.flatMap(({ statuses }) => statuses.map(({ text }) => text))
    const isStale = ({ full }) =>
      full !== 'crashed' && states.some((state) => [state, `${name} ${state}`].includes(full))
    const isStruck = sketch.shapes.some(
      ({ d, stroke, weight }) => d && stroke === 'loss' && !weight,
    )
    const isSaid = isStruck || near(20).some(({ full }) => /crashed|down/.test(full))
    return [
      ...(cards.length > 0 && !isSaid ? [`${name} is not shown as crashed`] : []),
      ...near(-2)
        .filter((text) => isStale(text) && text.full !== `${name} crashed`)
        .map(({ full }) => `${name} has crashed, but is drawn as “${full}”`),
      ...cards
        .filter(({ statuses }) => latest(statuses, prefix)?.text !== 'crashed')
        .map(() => `the card of ${name} does not say that it has crashed`),
    ]
  })
}

/** A message that its receiver refuses has a sign of its own, because it was not lost on its way. */
function lossesAreShown({ model, figure, prefix, sketch }) {
  const signsOf = (ink, width) =>
    sketch.shapes
      .filter(({ d, stroke, weight }) => d && stroke === ink && weight === width)
      .map(({ d }) => d.match(/-?[\d.]+/g).map(Number))
  return edgesOf(figure).flatMap(({ live }) => {
    const tip = live && sketch.tips.get(live.arrival.at)
    if (!tip || !live.arrival.lost || live.arrival.at >= prefix) return []
    const fate = fateOf(model, live.item, live.arrival)
    const signs = fate === 'refused' ? signsOf('timer', 2.5) : signsOf('loss', 3)
    const hasSign = signs.some(([x, y]) => Math.hypot(x - tip[0], y - tip[1]) < 24)
    return hasSign ? [] : [`${live.item.label} is ${fate}, but lacks the sign of that`]
  })
}

const isDrawn = ({ figure }) => (figure.title.endsWith(': error') ? [figure.lines.join('')] : [])

const REQUIREMENTS = [isDrawn, namesCanBeSelected, crashesAreShown, lossesAreShown]

/** A lost frame, and then a crash of a machine that takes part. */
function faultsFor({ trace, unfolded, setup }, random) {
  const early = unfolded.all.slice(0, 60)
  const pick = (items) => items[random.below(Math.max(1, items.length))]
  const frame = pick(early.filter(({ entity }) => trace.typeOf(entity) === EntityType.frame))
  const item = pick(early.filter(({ node }) => trace.typeOf(node.host) === EntityType.host))
  // Where no machine has a lane in the Diagram, any of them crashes at any time.
  const [at, host] = item
    ? [item.at, item.node.host]
    : [random.below(trace.length), pick(setup.hosts).entity]
  return [
    ...(frame ? [{ time: 0, action: 'lose', target: trace.nameOf(frame.entity) }] : []),
    { time: trace.time(at) + 1, action: 'crash', target: trace.nameOf(host) },
  ]
}

/** Just after the first loss, just after the crash, and at the end. */
function problemsOf(model) {
  const loss = model.unfolded.all.flatMap(({ arrivals }) => arrivals).find(({ lost }) => lost)
  const records = [loss?.at, model.outages[0]?.at, model.trace.length - 1]
  return records
    .filter((record) => record < model.trace.length)
    .flatMap((record) => {
      const cursor = model.trace.cursorAfter(record)
      const moment = momentOf({ model, cursor }, { to: cursor, show: { cards: false } })
      return [...model.figures].flatMap(([name, source]) => {
        const figure = source(nowAt(moment.prefix, cursor.time))
        const { sketch } = fitFigure(moment, figure, { x: 0, y: 0, ...PICTURE_SIZE }, 1, 1)
        const picture = { model, prefix: moment.prefix, figure, sketch }
        return REQUIREMENTS.flatMap((requirement) => requirement(picture)).map(
          (problem) => `${name} after record ${record}: ${problem}`,
        )
      })
    })
}

export function testFigures(document) {
  test('in every figure, machines can be selected, and crashes and losses are shown', async () => {
    const runWith = (interventions) => cachedBeginning(document, { interventions }, EVENTS)
    const plain = await loadLessonModel(runWith([]))
    // A drawn crash has no effect on a machine that the lesson itself has crashed, but then that crash is checked.
    let failures = plain.outages.length
    for (let i = 0; i < FAULTY_RUNS; i++) {
      const faults = faultsFor(plain, new RandomStream(i, `figures of ${document.id}`))
      const run = runWith(faults)
      expect(problemsOf(await loadLessonModel(run)), JSON.stringify(faults)).toEqual([])
      failures += appliedFaults(faults, run.summary).length
    }
    expect(failures, 'the crashes and losses').toBeGreaterThan(0)
  })
}

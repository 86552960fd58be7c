// @slow
// The figures of random texts draw the messages that their runs require. What is required is read from the trace alone.
// Downwards, they draw the same items as to the right, in their causal order, and legibly.
import { afterAll, expect, test } from 'vitest'
import { eventSentences } from '../../../../analysis/sandbox/named-events.ts'
import { TextMemory } from '../../../../many-runs/text/memory.ts'
import { hasSandbox } from '../../../../scenario/document/by-hand.ts'
import { library } from '../../../../scenario/registry/catalogue.ts'
import { RandomStream } from '../../../../simulation/engine/random.ts'
import { sampleOfLessons, spreadSeeds } from '../../../../testing/harness/sweep-size.ts'
import { columnsIn, downwardProblems } from '../../../../testing/pictures/downward-problems.ts'
import { randomLine, randomOperation } from '../../../../testing/runs/random-lines.ts'
import { requiredMessages } from '../../../../testing/runs/required-messages.ts'
import { resolvedText } from '../../../../testing/runs/resolved-text.ts'
import { savedFigure } from '../../../../testing/runs/saved-figure.ts'

const LINES = 5
const reached = { request: 0, struck: 0, awaited: 0, downward: 0, lateArrows: 0 }

/** The first records of the messages that have an arrow, or that an arrow's count stands for. */
function arrowsIn(sketches) {
  const items = sketches
    .flatMap(({ drawn }) => drawn)
    .flatMap((each) => {
      if (each.type === 'diagram') return each.slots.map(({ source }) => source)
      if (each.type !== 'timeline') return []
      return each.moment.model.unfolded.all.filter(({ at }) => at < each.moment.prefix)
    })
  const messages = items.flatMap((item) => item.repeats ?? item)
  return new Set(messages.flatMap(({ type, at }) => (type === 'message' ? at : [])))
}

async function check(text, memory = new TextMemory()) {
  const { sketches, downward, run, resolved, steps } = await savedFigure(text, memory)
  // A system's own figure, such as a ring, has no lanes.
  if (!sketches.some(({ drawn }) => drawn.some(({ type }) => /diagram|timeline/.test(type)))) return
  const arrows = arrowsIn(sketches)
  const required = requiredMessages(run.model.trace, steps, resolved, arrows)
  for (const { why } of required) reached[why]++
  const missing = required.filter(({ oneOf }) => !oneOf.some((at) => arrows.has(at)))
  expect(
    missing.map(({ why, name }) => `${why}: ${name}`),
    text,
  ).toEqual([])
  const sketch = (await downward()).find(columnsIn)
  // A build has only its Timeline.
  if (!sketch) return expect(text).toMatch(/\bmake\b/)
  expect(downwardProblems(sketch, sketches), text).toEqual([])
  reached.downward++
  reached.lateArrows += columnsIn(sketch).layout.rays.filter(({ path }) => path.length > 2).length
}

/** Few random lines wait for a message, so each text ends with one that does. */
function lastLine({ run: { model }, lines }, random) {
  const events = eventSentences(model).filter(
    ({ at, sentence }) =>
      /^\S+ (sends|receives) /.test(sentence) && model.trace.time(at) >= lines.at(-1).ns,
  )
  const event = events[random.below(Math.max(1, events.length))]
  return event ? `wait until ${event.sentence}` : 'wait 1 ms'
}

async function randomText(id, seed, memory) {
  const random = new RandomStream(seed, id)
  let text = `system ${id}`
  let [last] = (await resolvedText(text, { memory })).runs
  const first = `${random.below(3) === 0 ? 'setup ' : ''}${randomOperation(last.run.model, random)}`
  for (let i = 0; i < LINES; i++) {
    const line = i === 0 ? first : randomLine(last.run.model, last.lines.at(-1).ns, random)
    const [longer] = (await resolvedText(`${text}\n${line}`, { memory })).runs
    if (longer) [text, last] = [`${text}\n${line}`, longer]
  }
  return `${text}\n${lastLine(last, random)}`
}

const SEEDS = spreadSeeds({ tiers: 1, full: 6 })

test.each(
  sampleOfLessons(library.filter(hasSandbox)).flatMap(({ id }) => SEEDS.map((seed) => [id, seed])),
)(
  'the figure of a random text in %s, seed %i, has the messages that it needs',
  async (id, seed) => {
    const memory = new TextMemory()
    await check(await randomText(id, seed, memory), memory)
  },
)

test.each([
  'raft-log\nset servers=5\nC1 write 1\nisolate S1 S2\nC1 write 2\ncrash S3\nheal\nC2 read',
  'raft-log\nsetup S2 write 1\nS2 write 4\nwait until S1 receives heartbeat',
  'primary-backup\nset replication=asynchronous\nC1 write 1\nhold FORWARD\ncrash S1\nC2 read',
  'paxos\nP1 propose X\nhold ACCEPT\nP2 propose Y\nrelease ACCEPT',
  'whole-system\nW1 echo 1 > a\nwait until W1 receives ACK',
])('the figure of %j has the messages that it needs', (text) => check(`system ${text}`))

afterAll(() => expect(Object.values(reached), JSON.stringify(reached)).not.toContain(0))

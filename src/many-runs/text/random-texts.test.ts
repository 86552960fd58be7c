// @slow
// Texts grow by one random line at a time, in every Sandbox.
import { afterAll, expect, test } from 'vitest'
import { eventSentences } from '../../analysis/sandbox/named-events.ts'
import { groupBy } from '../../base/group-by.ts'
import { hasSandbox } from '../../scenario/document/by-hand.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { interventionName } from '../../simulation/trace/run-inputs.ts'
import { sampleOfLessons, spreadSeeds } from '../../testing/harness/sweep-size.ts'
import { randomLine, randomOperation } from '../../testing/runs/random-lines.ts'
import { resolvedText } from '../../testing/runs/resolved-text.ts'
import { recordRun } from '../what-if/recorded-run.ts'
import { TextMemory } from './memory.ts'

const LINES = 9
const reached = { struck: 0, refused: 0, compared: 0 }

const wordsIn = (text) => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []

/** A later line may change what is drawn, so `drawn` keeps each frame's last words. */
function noteArrows(drawn, { trace, unfolded }) {
  const messages = unfolded.all.filter(({ type }) => type === 'message')
  // The arrow of a transfer stands for the frames that follow its start.
  const frameOf = ({ entity, at }) => {
    if (trace.kind(at) !== Kind.moveOpen) {
      const frame = trace.within(entity, EntityType.frame)
      return trace.nameOf(frame === NONE ? entity : frame)
    }
    const frames = trace.childrenOf(trace.parentOf(entity))
    const data = frames.find(
      (each) => /^DATA/.test(trace.localName(each)) && trace.recordsOf(each)[0] > at,
    )
    return data === undefined ? '' : trace.nameOf(data)
  }
  for (const [frame, arrows] of groupBy(messages, frameOf))
    drawn.set(
      frame,
      arrows.flatMap(({ label, node }) => wordsIn(`${label} ${node.name}`)),
    )
}

function checkStrikes({ lines, inputs, run }, steps, drawn, text) {
  for (const [i, { act }] of steps.entries()) {
    const fault = inputs.interventions[lines[i].made[0]]
    if (act.kind !== 'strike' || !fault) continue
    const context = `line ${i + 2} of\n${text}`
    expect(run.summary.didNotApply, context).not.toContain(interventionName(fault))
    expect(drawn.get(fault.target.split('@')[0]), context).toEqual(
      expect.arrayContaining(wordsIn(`${act.message.words} ${act.message.from ?? ''}`)),
    )
    reached.struck++
  }
}

/** `frameHeld` is no event, but a note that the frame is never released. */
function eventsBefore({ run }, ns) {
  const { trace } = run.model
  return Array.from({ length: trace.firstAt(ns) }, (_, at) => at)
    .filter((at) => trace.kind(at) !== Kind.frameHeld)
    .map((at) => `${trace.time(at)} ${trace.kind(at)} ${trace.entity(at)}`)
    .join()
}

/** The resolver's runs are bare, and must tell it all that the page's would. */
const factsOf = ({ model, summary }) => [
  summary.fingerprint,
  summary.violations,
  model.events.map((at) => `${model.trace.time(at)} ${model.sentences.get(at)}`),
  eventSentences(model).map(({ sentence, doneNs }) => `${doneNs} ${sentence}`),
]

async function grow(id, seed) {
  const [random, memory, drawn] = [new RandomStream(seed, id), new TextMemory(), new Map()]
  let text = `system ${id}`
  let [before] = (await resolvedText(text, { memory })).runs
  for (let i = 0; i < LINES; i++) {
    const { model } = before.run
    const line =
      i === 0 ? randomOperation(model, random) : randomLine(model, before.lines.at(-1).ns, random)
    const longer = `${text}\n${line}`
    const { runs, steps, problems } = await resolvedText(longer, { memory })
    if (problems.length > 0) {
      expect(problems, longer).toEqual([expect.stringMatching(`^Line ${steps.length + 1}: `)])
      expect(line, problems[0]).toMatch(/\b(timeout|tear|pause|isolate) /)
      reached.refused++
      continue
    }
    const [after] = runs
    const { ns, missing } = after.lines.at(-1)
    const untilNs = Math.min(
      missing ? Infinity : ns,
      before.run.summary.simulatedNs,
      after.run.summary.simulatedNs,
    )
    expect(eventsBefore(after, untilNs) === eventsBefore(before, untilNs), longer).toBe(true)
    reached.compared += after.run.model.trace.firstAt(untilNs)
    noteArrows(drawn, after.run.model)
    checkStrikes(after, steps, drawn, longer)
    ;[text, before] = [longer, after]
  }
  const whole = await recordRun(libraryDocument(id), before.inputs)
  expect(factsOf(before.run), text).toEqual(factsOf(whole))
  const [afresh] = (await resolvedText(text)).runs
  expect([afresh.inputs, afresh.lines], text).toEqual([before.inputs, before.lines])
}

const SEEDS = spreadSeeds({ tiers: 1, full: 10 })

test.each(
  sampleOfLessons(library.filter(hasSandbox)).flatMap(({ id }) => SEEDS.map((seed) => [id, seed])),
)('a random text in %s, seed %i, strikes what it names and leaves the past alone', grow)

afterAll(() => expect(Object.values(reached), JSON.stringify(reached)).not.toContain(0))

// Rules of the Lesson view, over every lesson and seeded faults: a tick means true now, and "Why" is about the picture.

import { expect, test } from 'vitest'
import { hasFailed, invariantsAt } from '../../analysis/invariants.ts'
import { subjectOf } from '../../analysis/lesson/why-subject.ts'
import { explain } from '../../explanation/explain.ts'
import { ownInterventions } from '../../scenario/document/binding/placed-faults.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { cachedBeginning } from './cached-runs.ts'

const EVENTS_MAX = 1500
const INSTANTS = 6
const KERNEL_WORDS =
  /’s (kernel|interface)\b|buffers? in use|something happened|The run (ends|begins)/

export async function runOf(document, interventions = [], eventsMax = EVENTS_MAX) {
  const run = cachedBeginning(document, { interventions }, eventsMax)
  const own = ownInterventions(document)
  const inputs = { ...defaultInputs(document), interventions }
  const model = await loadLessonModel({ ...run, inputs })
  const all = [...own, ...interventions]
  return { document, model, inputs, summary: run.summary, interventions: all, given: own.length }
}

/** A fault that keeps a random message from its receiver. */
function drawFault({ trace, traffic }, action, random) {
  const delivered = traffic.all.filter(
    ({ entity, arrivals }) =>
      entity !== NONE && trace.typeOf(entity) === EntityType.frame && !arrivals[0].lost,
  )
  if (delivered.length === 0) return null
  const { at, entity, arrivals } = delivered[random.below(delivered.length)]
  const target = trace.nameOf(action === 'lose' ? entity : arrivals[0].to.host)
  return { time: trace.time(at), action, target }
}

function checkTicks({ model }, prefixes) {
  const { length } = model.trace
  const last = invariantsAt(model, length)
  for (const prefix of prefixes)
    invariantsAt(model, prefix).forEach((status, i) => {
      expect(status.state === 'holds' && prefix < length, status.id).toBe(false)
      // A goal that is met when the run ends is not reported as missed.
      if (prefix === length - 1 && status.state === 'met so far')
        expect(last[i].state, status.id).not.toBe('violated')
      if (hasFailed(status)) expect(hasFailed(last[i]), status.id).toBe(true)
      else if (status.kind === 'liveness' && prefix < length)
        expect(['pending', 'met so far']).toContain(status.state)
    })
}

export const causesOf = (run, baseline, subject) =>
  explain({ document: run.document, run, baseline, subject })?.steps[0].causes ?? []

function checkCauses(run, baseline, subject) {
  const { trace, sentences } = run.model
  const causes = causesOf(run, baseline, subject)
  expect(causes.length, `causes of record ${subject}`).toBeGreaterThan(0)
  expect(causes.map(({ number }) => number)).toEqual(causes.map((_, i) => i + 1))
  for (const { records, machine, sentence } of causes) {
    const isDrawn = records.some((record) => trace.time(record) <= trace.time(subject))
    if (!isDrawn && machine === undefined) expect([...sentences.values()]).toContain(sentence)
    expect(sentence).not.toMatch(KERNEL_WORDS)
  }
  return causes
}

function checkWhy(run, baseline, prefixes) {
  for (const prefix of prefixes) {
    const subject = subjectOf(run.model, prefix, {})
    const failed = invariantsAt(run.model, prefix).filter(hasFailed)
    if (failed.length > 0) expect(failed.map(({ record }) => record)).toContain(subject)
    if (subject === NONE) continue
    expect(subject).toBeLessThan(prefix)
    checkCauses(run, baseline, subject)
  }
}

/** The first message that the user's fault stops must be traced back to it. */
function checkLoss(run, baseline, { action, target, time }) {
  const { trace, traffic } = run.model
  const reason = { lose: 'intervention', crash: 'powerOff', isolate: 'cut' }[action]
  const isStopped = ({ at, to }, item) =>
    trace.kind(at) === Kind.lost &&
    trace.field(at, 'lost', 'reason') === reason &&
    trace.time(item.at) === time &&
    trace.nameOf(action === 'lose' ? item.entity : to.host) === target
  const [loss] = traffic.all.flatMap((item) =>
    item.arrivals.filter((each) => isStopped(each, item)),
  )
  if (loss)
    expect(
      checkCauses(run, baseline, loss.at).some(({ isFault }) => isFault),
      action,
    ).toBe(true)
}

export function testExplanations(document) {
  test('a tick is true at its instant, and “Why” is about the picture', async () => {
    const random = new RandomStream(1, document.id)
    const plain = await runOf(document)
    for (const action of [null, 'lose', random.below(2) === 0 ? 'crash' : 'isolate']) {
      const fault = action && drawFault(plain.model, action, random)
      if (action && !fault) continue
      const run = fault ? await runOf(document, [fault]) : plain
      const { length } = run.model.trace
      const prefixes = [
        length,
        length - 1,
        ...Array.from({ length: INSTANTS }, () => random.below(length)),
      ]
      checkTicks(run, prefixes)
      checkWhy(run, plain, prefixes)
      if (fault) checkLoss(run, plain, fault)
    }
  })
}

// @slow
/** Where a step says that a machine cannot tell two runs apart, their traces must agree. */
import { describe, expect, test } from 'vitest'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { comparedPicture, stepPicture } from '../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { findRecord } from '../../simulation/trace/matching.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { cachedTrial } from './cached-runs.ts'
import { inputsOf } from './slides.ts'

/** The two runs of a step, each with the last record that is drawn. */
function drawnRuns(lesson, id) {
  const document = libraryDocument(lesson)
  const step = document.story.find((each) => each.id === id)
  const first = stepPicture(document, step)
  return [first, comparedPicture(first)].map((picture) => {
    const { trace } = cachedTrial(document, inputsOf(document, picture.run))
    return { trace, last: trace.prefix(stepCursors(trace, [picture])[0]) - 1 }
  })
}

/** The messages of a Python protocol and the packets of a kernel, in their order of arrival. */
function receivedBy(machine, { trace, last }) {
  const sent = new Map(
    recordsOf(trace, ['messageSent', 'packetOut']).map((each) => [each.entity, each]),
  )
  return recordsOf(trace, ['handlerRan', 'packetIn'], 0, last).flatMap((record) => {
    const isPacket = record.type === 'packetIn'
    const receiver = isPacket ? trace.nameOf(record.receiver) : record.host
    if (receiver !== machine || record.message < 0) return []
    const { host, message, fields, packetType, contents } = sent.get(
      isPacket ? record.entity : record.message,
    )
    if (isPacket) return `${host}: ${packetType} ${trace.bytes(contents).data.join()}`
    // A cart's `seen` is carried only for the invariants, and no merge depends on it.
    return `${host}: ${message} ${fields.replace(/, seen=.*/, '')}`
  })
}

const occurs =
  (event) =>
  ({ trace, last }) => {
    const index = findRecord(trace, event)
    return index !== NONE && index <= last
  }

function hasMajorityForX({ trace, last }) {
  const votes = recordsOf(trace, ['messageSent'], 0, last).filter(
    ({ message, fields }) => message === 'accepted' && fields === "ballot=11, value='X'",
  )
  return new Set(votes.map(({ host }) => host)).size >= 2
}

describe.each([
  {
    lesson: 'lost-reply',
    step: 'lost',
    machines: ['A'],
    fact: 'S has executed the request',
    holds: occurs({ kind: 'executed', entity: 'A.client/send1' }),
    expected: [true, false],
  },
  {
    lesson: 'primary-backup',
    step: 'silence',
    machines: ['V'],
    fact: 'S1 has crashed',
    holds: occurs({ kind: 'crash', entity: 'S1' }),
    expected: [true, false],
  },
  {
    lesson: 'paxos',
    step: 'same-reports',
    machines: ['P2'],
    fact: 'X is chosen',
    holds: hasMajorityForX,
    expected: [true, false],
  },
  {
    lesson: 'eventual-consistency',
    step: 'absent',
    machines: ['A'],
    fact: 'B has removed the milk',
    holds: occurs({
      kind: 'messageSent',
      entity: 'B/*',
      where: { fields: "*('remove', 'milk')*" },
    }),
    expected: [true, false],
  },
  {
    lesson: 'slow-or-dead',
    step: 'given-up',
    machines: ['A'],
    fact: 'S has crashed',
    holds: occurs({ kind: 'crash', entity: 'S' }),
    expected: [false, true],
  },
  {
    lesson: 'coordinator-in-doubt',
    step: 'silence',
    machines: ['P1', 'P2', 'P3'],
    fact: 'C has committed',
    holds: occurs({ kind: 'decided', entity: 'C/T*', where: { decision: 'commit' } }),
    expected: [false, true],
  },
])('the step $step of $lesson', ({ lesson, step, machines, fact, holds, expected }) => {
  test.each(machines)('%s has received the same messages in both runs', (machine) => {
    const [first, second] = drawnRuns(lesson, step).map((run) => receivedBy(machine, run))
    expect(first).not.toEqual([])
    expect(second).toEqual(first)
  })

  test(`in only one run, ${fact}`, () => {
    expect(drawnRuns(lesson, step).map(holds)).toEqual(expected)
  })
})

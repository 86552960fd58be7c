// @slow
import { expect, test } from 'vitest'
import { recordRun } from '../../../../many-runs/what-if/recorded-run.ts'
import { inputsOf } from '../../../../scenario/document/rules/rule-runs.ts'
import { findRecord } from '../../../../simulation/trace/matching.ts'
import { NONE } from '../../../../simulation/trace/record.ts'
import { changes } from '../../../coordination/scenarios/practice-parts.ts'
import { document } from './document.ts'
import { onAppend, practice } from './practice.ts'

const STATED =
  /term (\d), prevLogIndex (\d) and prevLogTerm (\d)\. It carries (?:x=(\d).*term (\d))?/

/** The situation's run, and the message that its question is about. */
async function arrivalOf(situation) {
  const { machine, at } = situation
  const { trace, unfolded } = (await recordRun(document, inputsOf(document, situation))).model
  const message = unfolded.all
    .filter(({ label }) => label === at.receives)
    .flatMap(({ entity, arrivals }) => arrivals.map((arrival) => ({ entity, ...arrival })))
    .filter(({ to, lost }) => to.name === machine && !lost)
    .sort((a, b) => a.at - b.at)[at.nth - 1]
  const hasFields = (fields) =>
    findRecord(trace, {
      kind: 'messageSent',
      entity: trace.nameOf(message.entity),
      where: { fields },
    }) !== NONE
  return { trace, message, hasFields }
}

test.each(onAppend.situations)('$id states the fields that its message has', async (situation) => {
  const { hasFields } = await arrivalOf(situation)
  const [, term, prevLogIndex, prevLogTerm, x, entryTerm] = STATED.exec(situation.given)
  const entry = x ? `(${entryTerm}, (*, ${x}))` : ''
  const fields = `term=${term}, i=${Number(prevLogIndex) + 1}, entries=[${entry}], prev_term=${prevLogTerm}, *`
  expect(hasFields(fields)).toBe(true)
})

test.each(practice.flatMap(({ kind, situations }) => (kind === 'action' ? situations : [])))(
  '$id states the terms that its servers have',
  async (situation) => {
    const { machine, given } = situation
    const { trace, message, hasFields } = await arrivalOf(situation)
    const isReached = (term) => {
      const at = findRecord(trace, { ...changes('term', String(term)), entity: `${machine}*/term` })
      return at !== NONE && at < message.at
    }
    expect(given).toMatch(`{machine} is in term ${[1, 2, 3, 4].findLast(isReached)}.`)
    const [, carried] = /sender’s term, which is (\d)/.exec(given) ?? []
    if (situation.at.receives === 'REJECT') expect(hasFields(`term=${carried}, *`)).toBe(true)
  },
)

import { expect, test } from 'vitest'
import { findRecord } from '../../../../analysis/matching.ts'
import { inputsOf } from '../../../../document/rules/rule-runs.ts'
import { NONE } from '../../../../trace/record.ts'
import { recordRun } from '../../../../what-if/recorded-run.ts'
import { document } from './document.ts'
import { onAppend } from './practice.ts'

const STATED =
  /term (\d), prevLogIndex (\d) and prevLogTerm (\d)\. It carries (?:x=(\d).*term (\d))?/

test.each(onAppend.situations)('$id states the fields that its message has', async (situation) => {
  const { machine, at, given } = situation
  const { trace, unfolded } = (await recordRun(document, inputsOf(document, situation))).model
  const message = unfolded.all
    .filter(({ label }) => label === at.receives)
    .flatMap(({ entity, arrivals }) => arrivals.map((arrival) => ({ entity, ...arrival })))
    .filter(({ to, lost }) => to.name === machine && !lost)
    .sort((a, b) => a.at - b.at)[at.nth - 1]
  const [, term, prevLogIndex, prevLogTerm, x, entryTerm] = STATED.exec(given)
  const entry = x ? `(${entryTerm}, (*, ${x}))` : ''
  const fields = `term=${term}, i=${Number(prevLogIndex) + 1}, entries=[${entry}], prev_term=${prevLogTerm}, *`
  const sent = { kind: 'messageSent', entity: trace.nameOf(message.entity), where: { fields } }
  expect(findRecord(trace, sent)).not.toBe(NONE)
})

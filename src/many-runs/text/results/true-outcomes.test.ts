// @slow
// Marks and outcomes are compared with the records of their runs. The oracle imports no drawing code.

import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { hasFailed, invariantsAt } from '../../../analysis/invariants.ts'
import { callMarks } from '../../../analysis/sandbox/drawn-model.ts'
import { mentionsId } from '../../../analysis/wording/transaction-names.ts'
import { applicableParameters, hasSandbox } from '../../../scenario/document/by-hand.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { systemIn } from '../../../scenario/text/parse.ts'
import { RandomStream } from '../../../simulation/engine/random.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { sampleOf, sampleOfLessons, spreadSeeds } from '../../../testing/harness/sweep-size.ts'
import { randomLine, randomOperation } from '../../../testing/runs/random-lines.ts'
import { resolvedText } from '../../../testing/runs/resolved-text.ts'
import { TextMemory } from '../memory.ts'
import { figurePlan } from './figure-plan.ts'

const reached = { randomOutcomes: 0, marks: 0, invariants: 0, operations: 0 }

const cursorOf = ({ endNs }) => ({ time: endNs, ordinal: -1 })

function picturesOf(text, runs) {
  const document = libraryDocument(systemIn(text))
  return runs.map((resolved, i) => {
    const { run } = resolved
    const other = runs[1 - i] && { ...runs[1 - i].run, cursor: cursorOf(runs[1 - i]) }
    const plan = figurePlan(document, text, resolved, run, { other })
    const { trace, work } = run.model
    const prefix = trace.prefix(cursorOf(resolved))
    const outcome = plan.outcomeAt(cursorOf(resolved))
    const { operations } = work()
    return {
      ...resolved,
      text,
      plan,
      trace,
      operations,
      prefix,
      outcome,
      said: outcome?.text ?? '',
    }
  })
}

/** The machine of the record, or else of its cause. A check's record belongs to no machine. */
function machineOf(trace, at) {
  if (at === NONE) return NONE
  const host = trace.entity(at) === NONE ? NONE : trace.within(trace.entity(at), EntityType.host)
  return host === NONE ? machineOf(trace, trace.cause(at)) : host
}

function checkMarks({ text, plan, run, trace, operations }) {
  const violations = invariantsAt(run.model, trace.length).filter(hasFailed)
  for (const { at, host, label } of plan.marks) {
    const isResult = operations.some(({ isWrong, end }) => isWrong && end === at)
    const isViolation = violations.some(({ record }) => record === at)
    const isOwn = label
      ? label.includes('wrong')
        ? isResult
        : isViolation
      : isResult || isViolation
    expect.soft(isOwn, `“${label}” is at another event in\n${text}`).toBe(true)
    expect.soft(host, `“${label}” is on another lane in\n${text}`).toBe(machineOf(trace, at))
    reached.marks++
  }
}

function checkCalls({ text, run, results }) {
  const marks = callMarks(run.model, run.interventions, run.summary.didNotApply)
  const isMissed = (words) => words.endsWith('not carried out')
  expect
    .soft(
      marks.map(({ label }) => label).filter(isMissed),
      `a missed call seems to begin in\n${text}`,
    )
    .toHaveLength(results.filter(({ words }) => isMissed(words)).length)
}

function checkNames({ text, trace, said }) {
  const isInternal = (word) =>
    (/\w[./#]\w/.test(word) && trace.find(word) !== NONE) ||
    (/^T\d\d+$/.test(word) && mentionsId(trace, word))
  const words = said.replace(/“.*?”/g, '').match(/\w+([./#-]\w+)*/g) ?? []
  expect.soft(words.filter(isInternal), `an internal name in “${said}” of\n${text}`).toEqual([])
}

function checkInvariants({ text, run, trace, operations, prefix, said, outcome }) {
  const context = `“${said}” of\n${text}`
  const [now, final] = [prefix, trace.length].map((each) => invariantsAt(run.model, each))
  const isChosen = /\n(meanwhile )?wait .*\s*$/.test(text)
  if ((isChosen ? now : final).some((each) => each.kind === 'safety' && hasFailed(each)))
    expect.soft(outcome?.isHarm, `no harm in ${context}`).toBe(true)
  for (const [i, { label, kind, record }] of now.entries()) {
    const [before, after] = said.toLowerCase().split(`“${label.toLowerCase()}”`)
    if (after === undefined) continue
    const isOfRun = /(after this picture: (an assumption of )?|this run also violates )$/.test(
      before,
    )
    const isViolated = hasFailed(kind === 'liveness' || isOfRun ? final[i] : now[i])
    expect
      .soft(isViolated, `a false verdict in ${context}`)
      .toBe(!/^ (holds|is not violated)/.test(after))
    const blamed = operations.filter(
      ({ isWrong, sentence }) => isWrong && said.includes(`${sentence}. This violates “${label}”`),
    )
    if (blamed.length > 0)
      expect
        .soft(
          blamed.map(({ end }) => trace.time(end)),
          `another event’s invariant in ${context}`,
        )
        .toContain(trace.time(record))
    reached.invariants++
  }
}

/** Several operations may have one sentence, which must then be true of one of them. */
function checkOperations({ text, trace, operations, prefix, said, outcome }) {
  if (!outcome || outcome.isHarm) return
  const records = Array.from({ length: prefix }, (_, at) => at)
  const lastAction = records.findLast((at) => trace.kind(at) === Kind.intervention)
  const ends = operations.flatMap(({ end }) => (end < prefix ? trace.time(end) : []))
  const isTrue = ({ state, end, restsOn = [] }) => {
    if (state === 'waiting') return restsOn.every((at) => at < prefix)
    if (end >= prefix) return false
    return state === 'failed' || (lastAction < end && trace.time(end) === Math.max(...ends))
  }
  const told = operations.filter(({ sentence }) => sentence && ` ${said}`.includes(` ${sentence}.`))
  for (const [sentence, all] of Map.groupBy(told, (each) => each.sentence)) {
    expect.soft(all.some(isTrue), `“${sentence}” is not so at the end of\n${text}`).toBe(true)
    if (all.every(({ state }) => state === 'done'))
      expect
        .soft(said, `a success is joined to a failure in\n${text}`)
        .toMatch(/^[^.]*(\.\S[^.]*)*\.( “.*” (holds|is not violated)\.)?$/)
    reached.operations++
  }
}

const CHECKS = [checkMarks, checkCalls, checkNames, checkInvariants, checkOperations]

function checked(text, runs) {
  const pictures = picturesOf(text, runs)
  for (const picture of pictures) for (const check of CHECKS) check(picture)
  return pictures
}

/** Every text on the way is checked. A refused line is left out. */
async function grow(start, random, count) {
  const memory = new TextMemory()
  let text = start
  let { runs } = await resolvedText(text, { memory })
  for (let i = 0; i < count && runs.length > 0; i++) {
    const [{ run, lines }] = runs
    const line =
      lines.length > 0
        ? randomLine(run.model, lines.at(-1).ns, random)
        : randomOperation(run.model, random)
    const longer = await resolvedText(`${text}\n${line}`, { memory })
    if (longer.problems.length > 0) continue
    ;[text, runs] = [`${text}\n${line}`, longer.runs]
    reached.randomOutcomes += checked(text, runs).filter(({ outcome }) => outcome).length
  }
}

/** Most harm needs a safeguard to be off. */
function randomValue(id, random) {
  const values = applicableParameters(libraryDocument(id), { byHand: 'on' })
    .filter(({ key, kind }) => kind === 'choice' && !['byHand', 'tour', 'otherUsers'].includes(key))
    .flatMap(({ key, values }) => values.map(({ value }) => `set ${key}=${value}`))
  return values[random.below(values.length)] ?? ''
}

const SEEDS = spreadSeeds({ tiers: 1, full: 6 })
const withSeeds = (all) => all.flatMap((each) => SEEDS.map((seed) => [each, seed]))

test.each(withSeeds(sampleOfLessons(library.filter(hasSandbox)).map(({ id }) => id)))(
  'a random text in %s, seed %i, has true marks and outcomes',
  (id, seed) => {
    const random = new RandomStream(seed, id)
    return grow(`system ${id}\n${randomValue(id, random)}`, random, 7)
  },
)

test.each(withSeeds(sampleOf(globSync('src/scenario/examples/*.txt').sort())))(
  '%s keeps true marks and outcomes after random lines, seed %i',
  (file, seed) => grow(readFileSync(file, 'utf8'), new RandomStream(seed, file), 2),
)

async function picturesIn(lines) {
  const text = `system ${lines.replaceAll('; ', '\n')}`
  const { runs, problems } = await resolvedText(text)
  expect(problems).toEqual([])
  return checked(text, runs)
}

test.each([
  [
    'stale-cache; set workstations=2; W1 open; W1 close; W2 open; W2 write b; isolate W1; W2 close; W1 open',
    'W1 opens the stale v0. An assumption of “no open is stale” has failed. An assumption of “the server knows every callback” has failed at F.',
  ],
  [
    'causal-multicast; set saved=off; P1 multicast x; crash P2; restart P2',
    'After the restart of P2: P2 has not delivered “x (1.1)”. This violates “Every running process delivers every message”.',
  ],
  [
    'eventual-consistency; set merge=lww; isolate A; A add milk; B add tea; heal; A read',
    'A reads “tea”, because a merge has discarded the milk. “No added item is lost” is violated at B.',
  ],
  [
    'two-phase-commit; set participants=2 flaw=early-commit; C run 1; wait until C receives YES; restart P2',
    '“The COMMIT record is the commit point” is violated at P1.',
  ],
  ['leader-election; set processes=3; crash P3; P1 elect; restart P3', ''],
  ['lamport-clocks; P1 send P2', ''],
  ['whole-system; W1 echo 1 > f; W1 cat f', ''],
  ['lost-reply; A add 5; crash S; A get; restart S; A get', 'GET returns 105.'],
  ['lost-reply; crash A; A add 5', 'A’s “add 5” is not carried out.'],
  [
    'store-and-forward; A circuit; drop DATA; A datagram',
    'A’s “circuit” fails (lost on the way to GA).',
  ],
  [
    'store-and-forward; set routes=loop; A circuit; A datagram',
    'A’s “circuit” fails (no circuit). A’s “datagram” fails (discarded by G1).',
  ],
  [
    'lost-reply; crash A; A add 5; A set 1; A get',
    'A’s “set 1” is not carried out. A’s “get” is not carried out. 1 earlier operation has not succeeded either.',
  ],
  [
    'leader-election; pause P5 for 300 ms; meanwhile P2 elect',
    'After this picture: “At most one running process is the leader” is violated at P5 for a while.',
  ],
  ['leader-election; pause P1 for 300 ms; meanwhile P2 elect', 'P1 is still paused.'],
  [
    'raft-election; S1 elect; wait 200 ms; delay heartbeat to S2 by 20 s',
    'A delayed message has not arrived.',
  ],
  ['leader-election; pause P1 for 300 ms; meanwhile crash P1; P2 elect', ''],
  [
    'whole-system; W1 echo 2 > x; drop COMMIT to F2; meanwhile crash W1; W2 cat x',
    'W1’s “echo 2 > x” is interrupted (keeps what it has committed).',
  ],
  // The message is still on its way in this picture, and is lost only later.
  ['lamport-clocks; P1 send P2; 1 s crash P3; meanwhile P1 send P3; wait 1 us', ''],
])('the outcome of %j is %j', async (lines, expected) => {
  const [{ said }] = await picturesIn(lines)
  expect(said).toBe(expected)
})

test.each([
  [
    'lost-reply; compare duplicateTable=off; A add 5; drop REPLY',
    /“At-most-once execution” holds\.$/,
  ],
  [
    'stale-cache; set policy=check-on-open; compare policy=callback; W1 open; W1 close; isolate W1; W2 write b; W2 close; heal; W1 open',
    /^W1 opens v1 “b”\. “No open is stale” holds\.$/,
  ],
  ['two-phase-commit; compare noVotes=1; C run 1', /^C’s “run 1”: committed\.$/],
])('the first run of %j has a verdict too', async (lines, verdict) => {
  const [{ said }] = await picturesIn(lines)
  expect(said).toMatch(verdict)
})

test.each([
  ['set path=slow-request; C1 synchronize 0 10 10', ''],
  ['compare path=slow-request; C1 synchronize 0 10 10', 'Network delay: no effect on these events'],
  [
    'compare method=cristian; C1 synchronize 100 10 10; delay REPLY by 40 ms',
    'Method: Cristian’s algorithm',
  ],
  ['compare path=slow-request; C1 synchronize', 'Network delay: 17 ms out, 3 ms back'],
])('the last heading of %j is %j', async (lines, heading) => {
  const pictures = await picturesIn(`clock-synchronization; ${lines}`)
  expect(pictures.at(-1).plan.heading).toBe(heading)
})

test('a violation that the picture outlasts is tied to its moment', async () => {
  const [{ said }] = await picturesIn(
    'mutual-exclusion; set bug=no-deferral; P1 request; meanwhile P2 request; P3 request',
  )
  expect(said).toMatch(/^During this run: P\d and P\d are both/)
})

test.each([
  [
    'intentions-list; set flag=before; A transfer A B 5; wait 120 ms; crash F; wait 50 ms; restart F',
    '✕ wrong balances',
  ],
  [
    'whole-system; W1 group join chat P1 P2 P3; isolate P2; W1 group send chat hello',
    '✕ wrong: 1 reply taken (P2 missed it)',
  ],
])('%j has the mark %j', async (lines, label) => {
  const [{ plan }] = await picturesIn(lines)
  expect(plan.marks.at(-1).label).toBe(label)
})

test('both runs of a comparison name an invariant that both violate', async () => {
  const pictures = await picturesIn(
    'causal-multicast; compare causes=off; P1 multicast q; hold q to P3; P2 multicast r; release q; P3 multicast z; drop z to P1',
  )
  expect(pictures.map(({ said }) => said.includes('delivers every message'))).toEqual([true, true])
})

test('a late execution has no mark at the client, which has had its answer', async () => {
  const [{ plan, trace }] = await picturesIn(
    'lost-reply; set duplicateTable=off; A set 10; delay set by 400 ms; wait 200 ms; A add 5',
  )
  expect(plan.marks.map(({ host }) => trace.nameOf(host))).toEqual(['S'])
})

test('the texts above have reached each kind of claim', () => {
  expect(Object.values(reached), JSON.stringify(reached)).not.toContain(0)
})

test.each([
  ['primary-backup; set replication=asynchronous', /^Replication: asynchronous$/],
  ['stale-cache; set policy=callback timeoutSeconds=5 opens=3', /^[^·]*callback[^·]*$/i],
  ['paxos; set retry=off backoff=off', /^Automatic retries[^·]*$/],
  ['whole-system; set pool=2 dirtyKBps=0', /^$/],
  ['mutual-exclusion; set n=4', /^$/],
])('the heading of %j has the variants that its run uses, and no number', async (lines, words) => {
  const [{ plan }] = await picturesIn(`${lines}; wait 1 ms`)
  expect(plan.heading).toMatch(words)
})

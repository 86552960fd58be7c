// @slow
// In random texts, a line acts on what it names alone, and a line without an effect says so. The oracle reads only the records.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { injectedIn, recordsOf } from '../analysis/lesson/records.ts'
import { TextMemory } from '../many-runs/text/memory.ts'
import { hasSandbox } from '../scenario/document/by-hand.ts'
import { library, libraryDocument } from '../scenario/registry/catalogue.ts'
import { RandomStream } from '../simulation/engine/random.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { sampleOfLessons, spreadSeeds } from '../testing/harness/sweep-size.ts'
import { command } from '../testing/runs/command.ts'
import { randomLine, randomOperation } from '../testing/runs/random-lines.ts'
import { resolvedText } from '../testing/runs/resolved-text.ts'

const folder = mkdtempSync(join(tmpdir(), 'lines-'))
const reached = { partitions: 0, power: 0, operations: 0, strikes: 0, withoutEffect: 0 }

afterAll(() => {
  rmSync(folder, { recursive: true })
  expect(Object.values(reached), JSON.stringify(reached)).not.toContain(0)
})

const pickFrom = (all, random) => all[random.below(all.length)]

/** Each fault on a machine has a line that may undo it, or that it may deprive of its effect. */
function randomLines(model, aboveNs, random) {
  const [one, other] = [0, 1].map(() => pickFrom(model.setup.hosts, random).name)
  const operation = randomOperation(model, random)
  const groups = [
    [`isolate ${one}`, `isolate ${other}`, `heal ${pickFrom([one, other], random)}`],
    [`isolate ${one} ${other}`, `heal ${pickFrom(model.setup.hosts, random).name}`],
    [`crash ${pickFrom([one, operation.replace(/ .*/, '')], random)}`, operation],
    [randomLine(model, aboveNs, random)],
  ]
  return random.below(2) ? pickFrom(groups, random) : groups.at(-1)
}

/** It drops one copy of a message that follows the last line, if there is any. */
function randomDrop({ run: { model }, lines }, random) {
  const copies = model.unfolded.all
    .filter(({ type, at }) => type === 'message' && model.trace.time(at) >= lines.at(-1).ns)
    .flatMap(({ label, arrivals }) => arrivals.map(({ to }) => `drop ${label} to ${to.name}`))
  return copies.length > 0 ? [pickFrom(copies.slice(0, 10), random)] : []
}

async function randomText(id, random, memory) {
  let text = `system ${id}`
  let [last] = (await resolvedText(text, { memory })).runs
  const add = async (...lines) => {
    const longer = [text, ...lines].join('\n')
    const [run] = (await resolvedText(longer, { memory })).runs
    if (run) [text, last] = [longer, run]
  }
  await add(randomOperation(last.run.model, random))
  await add(...randomDrop(last, random))
  for (let i = 0; i < 4; i++)
    await add(...randomLines(last.run.model, last.lines.at(-1)?.ns ?? 0, random))
  const { switches, byHand } = libraryDocument(id)
  const choices = switches.filter(({ kind, key }) => kind === 'choice' && key !== 'byHand')
  const [compared, unused] = [
    choices,
    switches.filter(({ key }) => byHand?.unused?.includes(key)),
  ].map((all) => all.length > 0 && pickFrom(all, random))
  if (compared) await add(`compare ${compared.key}=${pickFrom(compared.values, random).value}`)
  const idle = ['hide NOSUCH', ...(unused ? [`set ${unused.key}=${unused.default}`] : [])]
  await add(...idle)
  return { text, idle }
}

/** The sides of the partitions that are open before a record. */
function sidesAt(trace, end) {
  const last = recordsOf(trace, ['isolationEnded'], 0, end).at(-1)?.index ?? 0
  return recordsOf(trace, ['isolated'], last, end).map(({ machines }) => machines.split(','))
}

const apart = (sides, names) =>
  names.flatMap((a) =>
    names.flatMap((b) =>
      sides.some((side) => side.includes(a) !== side.includes(b)) ? `${a} ${b}` : [],
    ),
  )

const isDown = (trace, name, end) =>
  recordsOf(trace, ['crash', 'reboot'], 0, end).findLast(({ host }) => host === name)?.type ===
  'crash'

/** The records from a line's first action to the end of what its last one does at once. */
function spanOf({ model: { trace }, interventions, given }, made) {
  const own = injectedIn(trace, interventions).filter(({ index }) => made.includes(index - given))
  const [first, last] = [own[0].record, own.at(-1).record]
  let end = last + 1
  const goesOn = (at) => trace.kind(at) !== Kind.intervention && trace.time(at) === trace.time(last)
  while (end < trace.length && goesOn(end)) end++
  return [first, end]
}

function checkPartition({ trace, setup }, act, [first, end], context) {
  const [all, named] = [setup.hosts.map(({ name }) => name), act.target.split(' ').filter(Boolean)]
  const others = all.filter((name) => !named.includes(name))
  const [before, after] = [first, end].map((at) => sidesAt(trace, at))
  if (named.length > 0) expect.soft(apart(after, others), context).toEqual(apart(before, others))
  if (act.action === 'heal')
    for (const name of named) expect.soft(after.flat(), context).not.toContain(name)
  reached.partitions++
  return `${apart(after, all)}` !== `${apart(before, all)}`
}

function checkPower({ trace }, act, [first, end], context) {
  const hosts = recordsOf(trace, ['crash', 'reboot'], first, end).map(({ host }) => host)
  for (const host of hosts) expect.soft(host, context).toBe(act.target)
  reached.power++
  return hosts.length > 0
}

/** A frame that is broadcast to find one process is also lost at machines that would ignore it, so only arrivals count. */
function checkDrop({ trace, cards, unfolded }, act, [first], context) {
  const arrivals = new Set(unfolded.all.flatMap((item) => item.arrivals.map(({ at }) => at)))
  const losses = recordsOf(trace, ['lost']).filter(
    ({ index, because }) =>
      arrivals.has(index) && (because === first || trace.cause(index) === first),
  )
  const named = cards.find(({ name }) => name === act.message.to)?.host
  expect.soft(new Set(losses.map(({ entity }) => entity)).size, context).toBeLessThan(2)
  for (const { receiver } of named === undefined ? [] : losses)
    expect.soft([named, -1], context).toContain(receiver)
  reached.strikes += losses.length
}

/** Undefined for a kind of line of which the records do not tell. */
function hasEffect({ run, lines }, { act }, i, context) {
  const { made, missing } = lines[i]
  if (act.kind === 'wait' || act.kind === 'until') return !missing
  if (made.length === 0) return false
  const [{ model }, span] = [run, spanOf(run, made)]
  if (act.kind === 'operation') {
    reached.operations++
    return isDown(model.trace, act.machine, span[0]) ? false : undefined
  }
  if (['isolate', 'heal'].includes(act.action)) return checkPartition(model, act, span, context)
  if (['crash', 'reboot'].includes(act.action)) return checkPower(model, act, span, context)
  if (act.action === 'lose') checkDrop(model, act, span, context)
  return undefined
}

async function check(id, seed) {
  const memory = new TextMemory()
  const { text, idle } = await randomText(id, new RandomStream(seed, `lines of ${id}`), memory)
  const { runs, steps } = await resolvedText(text, { memory })
  writeFileSync(join(folder, 'text.txt'), text)
  const { err } = await command('run', '--file', join(folder, 'text.txt'))
  const says = (line, run) => new RegExp(`^Line ${line}( \\(run ${run}\\))?: `, 'm').test(err)
  for (const [n, run] of runs.entries())
    for (const [i, step] of steps.entries()) {
      const context = `line ${step.line.number} in run ${n + 1} of\n${text}\n${err}`
      const effect = hasEffect(run, step, i, context)
      if (effect !== undefined) expect.soft(says(step.line.number, n + 1), context).toBe(!effect)
      if (effect === false) reached.withoutEffect++
    }
  for (const line of idle)
    expect.soft(says(text.split('\n').indexOf(line) + 1), `${line} in\n${text}\n${err}`).toBe(true)
}

const SEEDS = spreadSeeds({ tiers: 1, full: 5 })

test.each(
  sampleOfLessons(library.filter(hasSandbox)).flatMap(({ id }) => SEEDS.map((seed) => [id, seed])),
)('in %s with seed %i, each line acts on what it names, or says that it does not', check)

// @slow
// Sessions that are written as texts, and texts that are edited by pointing.
import { describe, expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { runScenario } from '../../scenario/runner/run.ts'
import { systemIn } from '../../scenario/text/parse.ts'
import { parseIntervention } from '../../sharing/links/interventions.ts'
import { releasedAt } from '../../simulation/trace/calls.ts'
import { renameInAction } from '../../simulation/trace/machine-names.ts'
import { withFault } from '../../simulation/trace/run-inputs.ts'
import { corpus } from '../../testing/release/corpus.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { TextMemory } from './memory.ts'
import { resolveText } from './resolve.ts'
import { rewriteText } from './rewrite.ts'
import { writeText } from './write.ts'

const memory = new TextMemory()
const at = (ns, words) => parseIntervention(`${ns}ns:${words}`).intervention

/** `change` gets the text's inputs and its resolved run, and returns the new inputs. */
async function edited(text, change) {
  const document = libraryDocument(systemIn(text))
  const { resolved } = await resolveText(document, text, { memory })
  const inputs = change(resolved.main.inputs, resolved.main)
  const written = await rewriteText(document, text, resolved, inputs, { memory })
  expect(written.problems).toBeUndefined()
  return { text: written.text, inputs, now: written.resolved.main.inputs }
}

const adding = (words, instantOf) => (inputs, run) => withFault(inputs, at(instantOf(run), words))
const changing = (index, change) => (inputs, run) => ({
  ...inputs,
  interventions: inputs.interventions
    .flatMap((each, i) => (i === index ? change(each, run) : each))
    .sort((a, b) => a.time - b.time),
})

const HEAD = 'title T # mine\nsystem lost-reply\nset duplicateTable=off\n\n'
const TEXT = `${HEAD}a  ADD 5 # first\ncaption Five.\n# Ask.\nA add 7 # second\ncaption Seven.\nA get\n`

describe('pointing', () => {
  test('at rest appends a plain line', async () => {
    const { text } = await edited(
      TEXT,
      adding('crash:S', ({ endNs }) => endNs + 5e9),
    )
    expect(text).toBe(`${TEXT}crash S\n`)
    expect(
      (
        await edited(
          HEAD,
          adding('call:A:get', () => 1e9),
        )
      ).text,
    ).toBe(`${HEAD}A get\n`)
  })

  test('at an arrow names its message', async () => {
    const drop = adding('lose:A.client-user/send1/REPLY.1', ({ lines }) => lines[0].ns)
    const { text } = await edited(`${HEAD}A add 5\n`, drop)
    expect(text).toBe(`${HEAD}A add 5\ndrop REPLY 105 from S to A\n`)
  })

  test.each([
    ['lost-reply', 'lose:*', 'drop *'],
    ['lost-reply', 'slow:S=10', 'slow S to 10 %'],
    ['whole-system', 'crash:F1:W2', 'W2 crash F1'],
    ['whole-system', 'isolate:F2,F3', 'isolate F2 F3'],
    ['whole-system', 'wreck:F2/disk', 'fail F2'],
    ['raft-log', 'disconnect:S1@S2', 'break S1 to S2'],
    ['raft-log', 'drift:S1=-100000', 'drift S1 by -10 %'],
    ['raft-log', 'fire:S3/timeout', 'timeout S3'],
  ])('in %s, %s is written in its menu’s words', async (system, action, line) => {
    const fault = adding(action, ({ endNs }) => endNs + 1000)
    const { text } = await edited(`system ${system}\n`, fault)
    expect(text.trim().split('\n').at(-1)).toBe(line)
  })

  test('in the past inserts a wait, and later actions keep their instants', async () => {
    const crash = adding('crash:S', ({ lines }) => Math.round((lines[0].ns + lines[1].ns) / 2))
    const { text, inputs, now } = await edited(TEXT, crash)
    expect(text).toMatch(
      /caption Five.\nwait until .*\ncrash S\n# Ask.\n[\d.]+ ms A add 7 # second\ncaption Seven.\n/,
    )
    expect(now.interventions.slice(2)).toEqual(inputs.interventions.slice(2))
  })

  test('a release is a line below its hold', async () => {
    const held = `${HEAD}A add 5\nhold reply # why\n`
    const { text } = await edited(
      held,
      changing(1, (hold) => releasedAt(hold, hold.time + 2e7)),
    )
    expect(text).toMatch(/hold reply # why\n(wait .*\n)?release REPLY 105 from S to A\n$/)
  })
})

test.for(corpus('own-scenarios'))(
  'the scenario $name of $release keeps its checksum',
  async ({ link }) => {
    const { document, inputs } = (await readLink(link, libraryDocument)).opening
    const { text, resolved } = await writeText(document, inputs, { memory, keepsInstants: true })
    expect(resolved.main.inputs.interventions).toEqual(inputs.interventions)
    const [before, after] = [inputs, resolved.main.inputs].map(
      (each) =>
        runScenario(
          document,
          { ...each, horizonNs: inputs.horizonNs ?? 2e9 },
          { level: 'nothing' },
          {},
        ).fingerprint,
    )
    expect(after, text).toEqual(before)
    expect(before).toBeDefined()
  },
)

describe('a scenario without a text', () => {
  /** Writes the run of `text` afresh. */
  async function written(text, keepsInstants) {
    const document = libraryDocument(systemIn(text))
    const { problems, resolved } = await resolveText(document, text, { memory })
    expect(problems).toBeUndefined()
    const { inputs } = resolved.main
    const result = await writeText(document, inputs, { memory, keepsInstants })
    expect(result.problems).toBeUndefined()
    expect(result.resolved.main.inputs.interventions).toEqual(inputs.interventions)
    return result.text
  }

  test('names a struck message as the picture does, and keeps its instants', async () => {
    const lines = 'W1 group join g P1 P2\nW1 group send -a g hi\ndrop hi to P2\ncrash P1'
    expect(await written(`system whole-system\n${lines}`, true)).toMatch(
      / ms W1 group send -a g hi\ndrop [^/]*hi[^/]* from W1 to P2\n[\d.]+ m?s crash P1\n$/,
    )
  })

  test.each([
    ['drop', 'lose PREPARE', /\nlose .*PREPARE/],
    ['restart', 'crash F1\nreboot F1', /\breboot F1\n/],
    ['fail', 'wreck F1', /\bwreck F1\n/],
  ])('is written although a machine is named “%s”', async (name, lines, expected) => {
    const text = `system whole-system\nset names=P1:${name}\nW1 echo 5 > f\n${lines}`
    for (const keepsInstants of [true, false])
      expect(await written(text, keepsInstants)).toMatch(expected)
  })
})

test('a removed line takes its caption along, and leaves its comment and the other lines', async () => {
  const { text } = await edited(
    TEXT,
    changing(1, () => []),
  )
  expect(text).toBe(`${HEAD}a  ADD 5 # first\ncaption Five.\n# Ask.\n# second\nA get\n`)
})

test('a fault keeps its words when an earlier operation is removed', async () => {
  const { text } = await edited(
    `${HEAD}A get\nA add 5\ndrop reply`,
    changing(0, () => []),
  )
  expect(text).toBe(`${HEAD}A add 5\ndrop reply`)
})

test('a moved line takes its caption and comment along', async () => {
  const move = changing(1, (action, { lines }) => ({ ...action, time: lines[0].ns }))
  const { text, inputs, now } = await edited(TEXT, move)
  expect(text).toContain('Five.\nmeanwhile A add 7 # second\ncaption Seven.\n# Ask.\n')
  expect(now.interventions).toEqual(inputs.interventions)
})

test('a comment never becomes part of a shell’s timed line', async () => {
  const shell = 'system whole-system\nW1 echo 1 > a\nW1 cat a # secret\n'
  const move = changing(2, (action) => ({ ...action, time: action.time + 1e9 }))
  const { text, inputs, now } = await edited(shell, move)
  expect(text).toMatch(/\n[\d.]+ s W1 cat a # secret\n/)
  expect(now.interventions).toEqual(inputs.interventions)
})

test('a new value edits the set line, and the lines are read again', async () => {
  const set = (values) => (inputs) => ({
    ...inputs,
    parameters: { ...inputs.parameters, ...values },
  })
  const { text } = await edited(TEXT, set({ duplicateTable: 'volatile' }))
  expect(text).toBe(TEXT.replace('=off', '=volatile'))
  const seeded = await edited('system raft-log\nC1 write 1', (inputs) => ({ ...inputs, seed: 9 }))
  expect(seeded.text).toBe('system raft-log\nset seed=9\nC1 write 1')
})

test('a rename changes the machine in each line, but no file, caption or comment', async () => {
  const lines = (name) =>
    `${name} echo bob > bob @ ${name} # bob\ncaption bob\nW1 crash ${name}\nrestart ${name}\n9s:crash:${name}`
  const { text } = await edited(
    `system whole-system\nset names=W2:bob\n${lines('bob')}`,
    (inputs) => ({
      ...inputs,
      parameters: { ...inputs.parameters, names: 'W2:eve' },
      interventions: inputs.interventions.map((each) =>
        renameInAction(each, (word) => (word === 'bob' ? 'eve' : word)),
      ),
    }),
  )
  expect(text).toBe(`system whole-system\nset names=W2:eve\n${lines('eve')}`)
})

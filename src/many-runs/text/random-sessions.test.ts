// @slow
// In every Sandbox, a random session is written as a text, and every completion is tried.
import { describe, expect, test } from 'vitest'
import { actionResults } from '../../analysis/sandbox/action-results.ts'
import { hasSandbox } from '../../scenario/document/by-hand.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { FAULTS, faultNamed, hasFault } from '../../scenario/text/keywords.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { releasedAt } from '../../simulation/trace/calls.ts'
import { sampleOfLessons, spreadCases, spreadSeeds } from '../../testing/harness/sweep-size.ts'
import { drawCalls } from '../../testing/library/random-calls.ts'
import { pick } from '../search/random/sampling.ts'
import { completeText } from './completions.ts'
import { TextMemory } from './memory.ts'
import { messagesSince } from './naming.ts'
import { outlineOf } from './outline.ts'
import { placeText, resolveText } from './resolve.ts'
import { finalRestNs } from './rest.ts'
import { rewriteText } from './rewrite.ts'
import { writeText } from './write.ts'
import { pastOf } from './writer.ts'

const LINES = ['echo 1 > a', 'cat a', 'begin; echo 2 > a', 'commit', 'ls # all', 'hostname @ *']

/** A single machine cannot be isolated. */
const cutOff = ({ machines }) => (machines.length > 1 ? 'isolate' : 'crash')

/** Each action is at rest, or at any instant of the work before it. Returns the session after each. */
async function randomSessions({ runs, system }, seed) {
  const random = new RandomStream(seed, 'session')
  const machine = () => pick(random, system.machines).name
  const operations = system.terminals[0]
    ? LINES.map(() => ({
        action: 'type',
        target: pick(random, system.terminals),
        text: pick(random, LINES),
      }))
    : drawCalls(system.setup.offers, seed).slice(0, 4)
  const sessions = [[]]
  for (const operation of operations.flatMap((each) => [each, null]).slice(0, 6)) {
    const actions = sessions.at(-1)
    const lastNs = Math.max(system.firstNs, pastOf(actions).latestNs)
    const run = await runs.runOf(pastOf(actions))
    const restNs = Math.floor(finalRestNs(runs.document, run, lastNs))
    const time = random.below(2)
      ? restNs + 1000
      : lastNs + Math.floor(((restNs - lastNs) * random.below(1000)) / 1000)
    const message = pick(random, messagesSince(run.model, lastNs).slice(0, 6))
    const strike = message && { time: message.sentNs, target: message.name }
    const faults = [
      ...['crash', 'reboot', cutOff(system)].map((action) => ({ time, action, target: machine() })),
      ...(strike
        ? [
            { ...strike, action: 'lose' },
            { ...strike, action: 'duplicate' },
            { ...strike, action: 'delay', amount: 3000 },
            releasedAt({ ...strike, action: 'hold' }, Math.max(time, strike.time + 1e6)),
          ]
        : []),
    ]
    const added = operation ? { ...operation, time } : pick(random, faults)
    sessions.push([...actions, added].sort((a, b) => a.time - b.time))
  }
  return sessions.slice(1)
}

const ownActions = (runs, { interventions }) => interventions.slice(runs.empty.interventions.length)

/** Read without the writer's own comparison. */
async function statesOf(runs, actions) {
  const run = await runs.runOf(pastOf(actions))
  const time = finalRestNs(runs.document, run, pastOf(actions).latestNs)
  const end = { prefix: run.model.trace.prefix({ time, ordinal: -1 }), isSettled: true }
  return [...actionResults(run, run.model)]
    .map(([{ action }, result]) => `${action} ${result(end).state}`)
    .sort()
}

describe.each(sampleOfLessons(library.filter(hasSandbox)))('$id', (document) => {
  const memory = new TextMemory()
  const start = async () => (await placeText(document, `system ${document.id}`, { memory })).placer

  async function expectResults(runs, { text, problems }, actions) {
    expect(problems, text).toBeUndefined()
    const { main } = (await resolveText(document, text, { memory })).resolved
    const read = ownActions(runs, main.inputs)
    expect(await outlineOf(runs, pastOf(read)), text).toBe(await outlineOf(runs, pastOf(actions)))
    expect(await statesOf(runs, read), text).toEqual(await statesOf(runs, actions))
  }

  test.each(spreadSeeds({ tiers: 1, full: 3 }))('session %i keeps its results', async (seed) => {
    const placer = await start()
    const { runs } = placer
    const actions = (await randomSessions(placer, seed)).at(-1)
    const written = await writeText(document, runs.inputsOf(pastOf(actions)), { memory })
    await expectResults(runs, written, actions)

    // An action in the past, and then one fewer.
    const { main } = written.resolved
    const own = ownActions(runs, main.inputs)
    const early = {
      time: own[0].time + 1500,
      action: cutOff(placer.system),
      target: placer.system.machines.at(-1).name,
    }
    for (const edit of [[...own, early].sort((a, b) => a.time - b.time), own.slice(0, -1)]) {
      const inputs = runs.inputsOf(pastOf(edit))
      const edited = await rewriteText(document, written.text, written.resolved, inputs, { memory })
      expect(edited.problems).toBeUndefined()
      if (!edit.includes(early)) await expectResults(runs, edited, edit)
      else
        expect(edited.resolved.main.inputs.interventions).toEqual(
          expect.arrayContaining(own.filter(({ text }) => text)),
        )
    }
  })

  test('the guide and the errors name the faults that the runner accepts', async () => {
    const { system } = await start()
    const text = `system ${document.id}\n`
    const { options } = await completeText(document, text, text.length, { memory })
    expect(FAULTS.filter((each) => hasFault(system.setup, each))).toEqual(
      options.flatMap(({ label }) => faultNamed(label.trim()) ?? []),
    )
  })

  test('every completion is accepted, and its message or event occurs', async () => {
    const { system } = await start()
    const [call] = drawCalls(system.setup.offers ?? {}, 1)
    const operation = call ? `${call.target} ${call.text}` : `${system.terminals[0]} cat main.c`
    const above = `system ${document.id}\n${operation}\n`
    let tried = 0
    for (const begun = ['']; begun.length > 0;) {
      const text = above + begun.pop()
      const { from, options } = await completeText(document, text, text.length, { memory })
      const lines = options.map((each) => ({ ...each, text: text.slice(0, from) + each.label }))
      const onward = lines.filter(({ goesOn, label }) => goesOn && label !== 'meanwhile ')
      begun.push(...onward.map((each) => each.text.slice(above.length)))
      const whole = lines.filter(({ goesOn }) => !goesOn)
      for (const each of spreadCases(whole, { tiers: 1, full: 6 }, text)) {
        // A new value may take the operation's machine away.
        const tried = /\n(set|compare) /.test(each.text)
          ? each.text.replace(`${operation}\n`, '')
          : each.text
        const read = await resolveText(document, tried, { memory })
        expect(read.problems, tried).toBeUndefined()
        if (!/\ntimeout /.test(tried))
          expect(read.resolved.main.lines.at(-1)?.missing, tried).toBeUndefined()
      }
      tried += whole.length
    }
    expect(tried).toBeGreaterThan(20)
  })
})

/** A lesson's rules agree with its runs. */
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { LibraryEntry } from '../../scenario/document/library-entry.ts'
import { declaredRules, needsOf } from '../../scenario/document/rules/rule-runs.ts'
import { sentencesIn } from '../../scenario/document/story/ties.ts'
import { citedRules } from '../../simulation/trace/rule-citations.ts'
import { RULES_FIGURE } from '../../simulation/trace/run-rules.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { demonstrationProblems } from './demonstration-problems.ts'
import {
  labelProblems,
  needProblems,
  randomRuns,
  unexplainedMessages,
  unfollowedRules,
  unstatedMutants,
  writtenRuns,
} from './rule-problems.ts'

export function testRules(document: ScenarioDocument, { mutants }: LibraryEntry): void {
  if (!document.rules) return

  test('its last steps show each part of the protocol, over runs of their own', () => {
    const isDivided = declaredRules(document).some(({ part }) => part === 'failure')
    // Unless a step names its part, a faulty variant opens the other one under that step's title.
    const parts = isDivided ? ['normal', 'failure'] : [undefined]
    const last = document.story.slice(-parts.length)
    expect(last.map(({ show }) => show?.rules)).toEqual(parts)
    for (const step of last) {
      expect(step.figures).toContain(RULES_FIGURE)
      expect(document.story.filter(({ run }) => run === step.run)).toEqual([step])
    }
  })

  test('each account of a rule’s need has at most two sentences', () => {
    const accounts = needsOf(document).flatMap((need) => [need.without, need.with])
    const texts = accounts.map(({ text }) => text)
    expect(texts.filter((text) => sentencesIn(text).length > 2)).toEqual([])
  })

  test('no rule cites one that is on another slide', () => {
    const rules = declaredRules(document).filter(({ part }) => part !== 'simulation')
    const partOf = (cited: string) => rules.find(({ id }) => id === cited)?.part ?? 'normal'
    const citing = rules.filter(({ id, text }) =>
      citedRules(text).some((cited) => partOf(cited) !== partOf(id)),
    )
    expect(citing.map(({ id }) => id)).toEqual([])
  })

  test('every rule is followed in its example', async () => {
    expect(await unfollowedRules(document)).toEqual([])
  })

  test('the rules name their messages as the runs draw them', async () => {
    expect(await labelProblems(document)).toEqual([])
  })

  // Ethernet draws signals and no messages, so there would be none to lose or to explain.
  if (declaredRules(document).some(({ sends }) => sends))
    test('a machine sends a message only after a rule that names it, also under faults', async () => {
      const runs = [
        ...writtenRuns(document),
        ...(await randomRuns(document, sweepSize({ tiers: 3, full: 12 }))),
      ]
      expect(await unexplainedMessages(document, runs)).toEqual([])
    })

  test('every mutant that parameters select changes a rule', () => {
    expect(unstatedMutants(document, mutants)).toEqual([])
  })

  test('each demonstration sets its scene, and draws its run from the deciding event', async () => {
    expect(await demonstrationProblems(document)).toEqual([])
  })

  test('a needed rule prevents the harm that its absence causes', () => {
    expect(needProblems(document)).toEqual([])
  })
}

// @slow
import { expect, test } from 'vitest'
import { startOf } from '../../../many-runs/search/results/challenge.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { parseIntervention } from '../../../sharing/links/interventions.ts'
import { userOf } from '../../../testing/page/page-user.ts'
import { explanationHere } from '../../store/changes/experiment.ts'
import { ChallengePane } from './challenge-pane.tsx'

async function attempt(lesson, ...faults) {
  const document = libraryDocument(lesson)
  const challenge = document.challenges.at(-1)
  const user = await userOf(lesson, {
    inputs: startOf(document, challenge),
    challenge: challenge.id,
  })
  for (const fault of faults)
    await user.act((s) => s.intervene(parseIntervention(fault).intervention))
  const result = explanationHere(user.state()).steps.at(-1)
  return {
    ...user,
    result,
    lines: result.causes.map(({ sentence }) => sentence.replaceAll('**', '')),
  }
}

test('the list has the messages of the whole run, and marks the lost ones', async () => {
  const { list, lines } = await attempt('first-reply', '2.6ms:lose:A.client/send1/SEND.1@S3')
  expect(list().join('\n')).toMatch(/^UPDATE #1 from A[^\n]*lost for S3.*UPDATE #20/s)
  expect(lines[1]).toMatch(/UPDATE #1, .* the copy for S3 was lost/)
})

test('another delay replaces the first, and the picture goes on to the goal', async () => {
  const delays = [5000, 10000].map((us) => `2ms:delay:P1/message.1=${us}`)
  const { state, result } = await attempt('lamport-clocks', ...delays)
  const { inputs, trace } = state().run
  expect(inputs.interventions).toMatchObject([{ amount: 10000 }])
  const [sent] = trace.recordsOf(trace.find('P3/message.1'))
  expect(trace.prefix(result.picture.to)).toBeGreaterThan(sent)
})

test('the outcome that a challenge names heads its solution', async () => {
  const { result } = await attempt('raft-log', '63.015ms:crash:S3')
  expect(result.title).toBe('A write is committed twice')
})

test('reads of different values have their own lines', async () => {
  const faults = ['102.0482ms:reboot:S', '178.5ms:decay:S/disk1=1', '178.6ms:reboot:S']
  const { lines } = await attempt('stable-storage', ...faults)
  expect(lines.join()).toMatch(/returns 100.*returns 0/)
})

test('only a solved challenge of the library has the next lesson as its main button', async () => {
  const user = await attempt('raft-log', '63.015123ms:crash:S3')
  const mainButton = (changes = {}) => {
    user.store.setState({ successor: 'paxos', authored: false, embed: false, ...changes })
    return /btn solid[^>]*>([^<]*)/.exec(user.markup(ChallengePane))[1]
  }
  expect(mainButton({ authored: true })).toBe('Choose a fault…')
  expect(mainButton({ embed: true })).toBe('Choose a fault…')
  expect(mainButton()).toBe('Next lesson')
  expect(user.markup(ChallengePane)).toMatch(/To hand in.*value="63.015ms"/s)
  await user.act((s) => s.undo())
  expect(mainButton()).toBe('Choose a fault…')
})

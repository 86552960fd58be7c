import { expect, test } from 'vitest'
import { subjectOf } from '../../analysis/lesson/why-subject.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { causesOf, runOf } from './explanation-tests.ts'

test('a fault is named as the cause of what it brings about by silence', async () => {
  const document = libraryDocument('two-phase-commit')
  const plain = await runOf(document)
  const find = ({ model }, label, name) =>
    model.unfolded.all.find((item) => label.test(item.label) && item.node.name === name)
  const crashAt = (item, target) =>
    runOf(document, [{ time: plain.model.trace.time(item.at), action: 'crash', target }], 100_000)
  const words = (run, subject) =>
    causesOf(run, plain, subject).map(({ sentence }) => sentence.replaceAll('**', ''))
  const vote = find(plain, /YES/, 'P1')
  const aborted = await crashAt(find(plain, /PREPARE/, 'C'), 'P2')
  expect(words(aborted, find(aborted, /ABORT/, 'C').at)).toEqual(
    expect.arrayContaining([
      'P2 crashes. It forgets the transaction, because its changes are only tentative until PREPARED is on its disk.',
      'PREPARE from C does not reach P2.',
      'C resends PREPARE, because no reply has come within 100 ms.',
      'C gives up on PREPARE, because no reply has come from P2 in 602 ms.',
    ]),
  )
  // P1 votes as it does without the fault.
  expect(words(aborted, find(aborted, /YES/, 'P1').at).join()).not.toContain('crash')
  const blocked = await crashAt(vote, 'C')
  const chain = words(blocked, subjectOf(blocked.model, blocked.model.trace.length, {}))
  expect(chain).toContain(
    'C crashes. It forgets the transaction, because no decision has reached its disk.',
  )
})

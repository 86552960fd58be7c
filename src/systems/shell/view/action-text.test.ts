import { expect, test } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { formatIntervention, parseIntervention } from '../../../sharing/links/interventions.ts'
import { readSession, sessionText } from './action-text.ts'

const document = libraryDocument('whole-system')
const PRESENT = { parameters: { pool: 3 }, seed: 5 }
const read = (text: string) => readSession(document, PRESENT, text)

test.each([
  ['233ms W1 ls', '233ms:type:W1:ls'],
  ['  1.5 s\tw2\t echo a:b  c ', '1.5s:type:W2:echo a:b  c'],
  ['1,5\u00a0s\u00a0W1\u00a0cat\u202fnote', '1.5s:type:W1:cat note'],
  ['40 W1: pwd', '40ms:type:W1:pwd'],
  ['1s:W1:ls', '1s:type:W1:ls'],
  ['2 µs W1', '2us:type:W1:'],
  ['1 s W1 crash f1', '1s:crash:F1:W1'],
  ['1 s Crash F1 # by pointing', '1s:crash:F1'],
  ['1 s partition F1 f2', '1s:isolate:F1,F2'],
  ['1 s heal', '1s:heal:cable'],
  ['1 s slow P2=10%', '1s:slow:P2=10'],
  ['1s:lose:W1.sh/send3#1@F2', '1s:lose:W1.sh/send3#1@F2'],
])('“%s” is read as %s', (line, exact) => {
  const { actions } = read(`\ufeff# A comment\r\n\r\n${line}\r\n`)
  expect(actions.map(formatIntervention)).toEqual([exact])
})

test('a “set” line is complete, and without one the system stays as it is', () => {
  expect(read('1 s W1 ls')).toMatchObject(PRESENT)
  const { parameters, seed } = read('1 s W1 ls\nSET FileServers = 2\tfanout=Parallel # two')
  expect([parameters, seed]).toEqual([{ fileServers: 2, fanOut: 'parallel' }, 1])
  expect(read('set seed=7')).toMatchObject({ seed: 7, actions: [] })
})

test('a machine with a name is also known by its standard one', () => {
  const { actions } = read(
    'set names=W1:alice, F1:north\n1 s W1 crash F1\n2 s slow F1=10\n3 s ALICE ls',
  )
  expect(actions.map(formatIntervention)).toEqual([
    '1s:crash:north:alice',
    '2s:slow:north=10',
    '3s:type:alice:ls',
  ])
})

test.each([
  ['ls', 'Write a time, a workstation and a command, such as “200 ms W1 ls”.'],
  ['1 s P1 ls', 'type on W1 or W2'],
  ['1 s W1 crash P4', 'There is no machine “P4” to crash'],
  ['1 s slow P4=10', 'There is no machine “P4”'],
  ['1 s drift P1=10', 'This system does not have the action “drift”.'],
  ['0.1 ns W1 ls', 'finer than a nanosecond'],
  [`1 s W1 ${'x'.repeat(201)}`, 'at most 200 characters'],
  ['set pool', '“set” takes key=value, not “pool”.'],
  ['set pool=900', '80'],
  ['set seed=x', 'The seed is a whole number'],
])('the error for “%s” names its line', (line, words) => {
  const problem = read(`# A comment\n\n${line}`)
  expect(problem).toEqual({ line: 3, sentence: expect.stringMatching(/^Line 3: /) })
  expect(problem.sentence).toContain(words)
})

test('every action is read back as it was, also one whose plain form would mean another', () => {
  const exact = [
    '1ms:type:W1:crash F1',
    '2ms:type:W1: ls ',
    '3ms.2:crash:P1',
    '76.406729ms:delay:W1.sh/send3#1@F2=1500',
    '1s:isolate:F2,F3:W2',
    '2s:heal:cable',
    '3s:cut:cable=120',
    '4s:type:W2:',
  ]
  const interventions = exact.map((each) => parseIntervention(each).intervention)
  const text = sessionText(document, { ...defaultInputs(document), ...PRESENT, interventions })
  expect(text.split('\n')).toEqual([
    'set pool=3 seed=5',
    ...exact.slice(0, 3),
    '76.406729 ms delay W1.sh/send3#1@F2=1500',
    '1 s W2 partition F2 F3',
    '2 s heal cable',
    '3 s cut cable=120',
    '4 s W2',
    '',
  ])
  expect(read(text)).toMatchObject({ ...PRESENT, actions: interventions })
})

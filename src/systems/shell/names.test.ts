// @slow
import { describe, expect, test } from 'vitest'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import {
  NO_NAMES,
  parseNames,
  renameInAction,
  renameInLine,
  renaming,
} from '../../simulation/trace/machine-names.ts'
import { USAGE } from '../../simulation/trace/shell-commands.ts'
import { trial } from '../../testing/runs/trial.ts'
import { drawSession } from '../../testing/shell/oracle.ts'
import { at, session, typed } from '../../testing/shell/session.ts'
import { wholeSystem } from './scenarios/whole-system/document.ts'

/** Of many lengths, and in another alphabetical order than the standard names. */
const NAMES =
  'W1:zelda,W2:bo,W3:q,P1:wwwwwwww,P2:Mars,P3:ann7,RS:boss,F1:yukon,F2:xi,F3:Amazon,L1:inky,G:door,R1:faraway'
const rename = renaming(NO_NAMES, parseNames(NAMES))
const standardOf = new Map([...parseNames(NAMES)].map(([standard, name]) => [name, standard]))
const withoutNames = (text) =>
  text.replace(/[a-z\d]+/gi, (word) => standardOf.get(word) ?? word).replace(/ +/g, ' ')
const named = (actions) => actions.map((each) => renameInAction(each, rename))

/** A run's records and reasons as text. It leaves out the checksums of bytes, which may hold a machine's symbol. */
function everything({ trace }) {
  const records = Array.from({ length: trace.length }, (_, i) =>
    Object.values(Object.assign(trace.read(i), { a: 0, b: 0, hash: 0, digest: 0 })).join(' '),
  )
  return [...records, ...JSON.stringify(trace.notes).split('},{')]
}

function expectSameRun(interventions, values, seed = 1, horizonNs = undefined) {
  const parameters = { tour: 'off', ...values }
  const options = ['everything', { untilNs: horizonNs }]
  const standard = trial(wholeSystem, { seed, parameters, interventions }, ...options)
  const renamed = trial(
    wholeSystem,
    { seed, parameters: { ...parameters, names: NAMES }, interventions: named(interventions) },
    ...options,
  )
  const [expected, actual] = [standard, renamed].map(everything)
  const differs = actual.findIndex(
    (each, i) => each !== expected[i] && withoutNames(each) !== withoutNames(expected[i] ?? ''),
  )
  expect(actual[differs]).toBe(expected[differs])
  expect(JSON.stringify(renamed.trace.notes).match(/\b(P1|P2|F1)\b.{0,30}/g)).toBeNull()
  expect(actual.length).toBe(expected.length)
  expect(renamed.summary.fingerprint.slice(4)).toBe(standard.summary.fingerprint.slice(4))
  expect(renamed.summary.metrics).toEqual(standard.summary.metrics)
}

describe('a rename changes no record but for its names', () => {
  test.each([1, 2])('in the random session %i, with faults and loss', (seed) => {
    const { interventions, parameters } = drawSession(seed)
    expectSameRun(interventions, parameters, seed)
  })
  test('where commands take or print names, and where a text or a file has one', () => {
    const lines = [
      'hostname @ P1; uname -n @ F1; uptime; top',
      'echo hello zelda, says W1 > yukon; cat yukon; where yukon; lpr yukon',
      'group join g P1 P2 W2; group send -a g hello Mars; group leave g P2; group members g',
      'primes 30000 @ P1 &',
      'migrate %1 P2; migrate P2 @ P3; ps; jobs; history',
      "echo -e 'x:\\n\\techo made @ P2' > m; make -f m; cp main.c /remote",
    ]
    const actions = [
      ...lines.map((line) => typed(0.1, line)),
      at(9, 'crash', 'P2'),
      typed(9, 'ls @ P2'),
    ]
    expectSameRun(actions, { lossPercent: 3, remoteServers: 1, dirtyKBps: 80 })
  })
  test('among other users', () => {
    expectSameRun([typed(1, 'make')], { otherUsers: 'brief', workstations: 3 }, 1, 6e9)
  })
  test('on the tour', () => {
    expectSameRun([], { tour: 'on' })
  })
})

test('programs print, filter and store the names', () => {
  const lines = [
    'hostname @ MARS',
    'hostname @ P2 > f; wc -c < f',
    'top | grep -c Mars',
    'top | head -2',
    'where main.c',
    'ls @ venus',
  ]
  const { commands } = session(
    lines.map((line) => typed(0.1, line, 'zelda')),
    { names: NAMES },
  )
  expect(commands.map(({ output }) => output.trim())).toEqual([
    'Mars',
    '5',
    '1',
    'zelda    up 00:00:00, load 0\nbo       up 00:00:00, load 0',
    '/src/main.c: yukon v1, xi v1, Amazon v1',
    'ls: venus: unknown host; @ names a host unless it is quoted',
  ])
})

test.each([
  ['echo P1 > P1 @ P1', 'echo P1 > P1 @ wwwwwwww'],
  ['cat P2 @p2|sort @ "P2" # @ P2', 'cat P2 @Mars|sort @ "Mars" # @ P2'],
  ['echo "@ P2" a@P2 \\@ P2', 'echo "@ P2" a@P2 \\@ P2'],
  ['time migrate P2 P3 2> P2; echo migrate P2', 'time migrate Mars ann7 2> P2; echo migrate P2'],
  ['group join P2 P2 W1 && group leave g P3', 'group join P2 Mars zelda && group leave g ann7'],
  ['group send g P2 &> P2', 'group send g P2 &> P2'],
])('a rename rewrites only the machines of “%s”', (line, expected) => {
  expect(renameInLine(line, rename)).toBe(expected)
})

describe('the parameter', () => {
  const refusal = (names) => bindDocument(wholeSystem, { names }).sentence
  test.each([
    ['alice', 'pairs such as'],
    ['W5:alice', 'no machine "W5"'],
    ['W1:a,w1:b', 'lists W1 twice'],
    ['W1:ann,P9:ANN', 'W1 is already called'],
    ['W1:alexandra', 'at most 8 characters'],
    ['W1:<b>', 'only the letters'],
    ['W1:1st', 'for a number'],
    ['W1:p99', 'standard name'],
    ['W1:rs', 'standard name'],
    ['W1:Others', 'a row in the Timeline'],
    ['W1:T1', 'transaction'],
    ['W1:Files', 'process group'],
    ['W1:site2', 'network'],
  ])('refuses %s', (names, cause) => {
    expect(refusal(names)).toContain(cause)
  })
  test('refuses the name of every command', () => {
    for (const command of USAGE.keys()) expect(refusal(`W1:${command}`), command).toBeDefined()
  })
  test('has one form, and leaves no trace while it is empty', () => {
    const { bound } = bindDocument(wholeSystem, { names: 'f1:north,W1:alice' })
    expect(bound.parameters.names).toBe('W1:alice,F1:north')
    expect(bindDocument(wholeSystem, { names: '' })).toEqual(bindDocument(wholeSystem))
  })
})

// @slow
import { expect, test } from 'vitest'
import { interpreterOf } from '../../../testing/python/run.ts'
import { RandomStream } from '../../engine/random.ts'
import { fromPlain } from '../../python/operations.ts'
import { judge } from './judge.ts'

const interpreter = interpreterOf(`
def register(state, op, x):
    if op == "read": return state, state
    if op == "write": return x, None
    return (x[1], True) if state == x[0] else (state, False)
def counter(state, op, x):
    return (state, state) if op == "read" else (0 if op == "reset" else state + x, None)
def queue(state, op, x):
    if op == "put": return state + [x], None
    return state, state.pop(0) if state else None
def store(state, op, x):
    if op == "get": return state, state.get(x)
    state[x[0]] = x[1]
    return state, None
def broken(state, op, x): return state`)
interpreter.load()

/** Each object once more in JavaScript, with its first state and its operations. */
const OBJECTS = {
  register: {
    initial: 0,
    step: (s, op, x) =>
      op === 'read' ? [s, s] : op === 'write' ? [x, null] : [s === x[0] ? x[1] : s, s === x[0]],
    calls: (n) => [
      ['read', null],
      ['write', n()],
      ['cas', [n(), n()]],
    ],
  },
  counter: {
    initial: 0,
    step: (s, op, x) => (op === 'read' ? [s, s] : [op === 'reset' ? 0 : s + x, null]),
    calls: (n) => [
      ['read', null],
      ['add', (n() % 3) - 1],
      ['reset', null],
    ],
  },
  queue: {
    initial: [],
    step: (s, op, x) => (op === 'put' ? [[...s, x], null] : [s.slice(1), s[0] ?? null]),
    calls: (n) => [
      ['put', n()],
      ['take', null],
    ],
  },
  store: {
    initial: {},
    step: (s, op, x) => (op === 'get' ? [s, s[x] ?? null] : [{ ...s, [x[0]]: x[1] }, null]),
    calls: (n) => [
      ['get', `k${n() % 2}`],
      ['put', [`k${n() % 2}`, n()]],
    ],
  },
}

const judged = (events, name, initial = OBJECTS[name].initial) =>
  judge(
    events.map((each) => fromPlain(each)),
    fromPlain(initial),
    interpreter.globals.get(name) ?? null,
  )

/** Clients call a real object. Some calls never return, and some results are replaced by earlier ones. */
function historyOf(name, seed, { length, clients, values, lost, lies }) {
  const random = new RandomStream(seed, name)
  const { initial, step, calls } = OBJECTS[name]
  const [events, open, results] = [[], new Map(), [null, 1]]
  let state = initial
  while (events.length < length) {
    const client = random.below(clients)
    const call = open.get(client)
    if (!call || random.below(100) < lost) {
      const choices = calls(() => random.below(values))
      const [op, x] = choices[random.below(choices.length)]
      open.set(client, { op, x })
      events.push([client, 'call', op, x])
    } else if (!('result' in call)) {
      ;[state, call.result] = step(state, call.op, call.x)
      if (typeof call.result === 'number') results.push(call.result)
    } else {
      const isLie = typeof call.result === 'number' && random.below(100) < lies
      events.push([client, 'return', call.op, isLie ? results.at(-random.below(4)) : call.result])
      open.delete(client)
    }
  }
  return events.map((each) => each.map((part) => part ?? null))
}

/** Tries every order. `forgotten` are the events of returns to leave out, and returns after `end` need not be reached. */
function bruteForce(events, { initial, step }, forgotten = [], end = events.length) {
  const calls = []
  for (const [at, [client, phase, op, x]] of events.entries()) {
    if (phase === 'call') calls.push({ client, op, x, at, until: Infinity })
    else if (!forgotten.includes(at))
      Object.assign(
        calls.findLast((each) => each.client === client),
        { result: x, until: at },
      )
  }
  const fits = (state, left) =>
    left.every(({ until }) => until > end) ||
    left.some((call) => {
      if (left.some(({ until }) => until < call.at)) return false
      const [next, result] = step(state, call.op, call.x)
      const rest = left.filter((each) => each !== call)
      return (call.until === Infinity || result === call.result) && fits(next, rest)
    })
  return fits(initial, calls)
}

const SEEDS = Number(process.env.HISTORIES ?? 250)

test.each(Object.keys(OBJECTS))('agrees with a search of all orders for a %s', (name) => {
  let failures = 0
  for (let seed = 1; seed <= SEEDS; seed++) {
    const shape = { length: 13, clients: 2 + (seed % 4), values: 3, lost: seed % 3 ? 0 : 15 }
    const events = historyOf(name, seed, { ...shape, lies: 60 })
    const failure = judged(events, name)
    expect([seed, failure === null]).toEqual([seed, bruteForce(events, OBJECTS[name])])
    if (!failure) continue
    failures++
    const { operations, witness, excludedBy } = failure
    const end = operations[witness].returned
    const fits = (needed, until = end) => {
      const others = operations.filter((_, i) => i !== witness && !needed.includes(i))
      const forgotten = others.map(({ returned }) => returned)
      return bruteForce(events, OBJECTS[name], forgotten, until)
    }
    expect(fits([...operations.keys()], end - 1)).toBe(true)
    expect(fits(excludedBy)).toBe(false)
    for (const one of excludedBy) expect(fits(excludedBy.filter((i) => i !== one))).toBe(true)
  }
  expect(failures).toBeGreaterThan(SEEDS / 25)
})

test.each([
  ['register', { clients: 20, values: 5, lost: 0 }],
  ['register', { clients: 20, values: 1000, lost: 0 }],
  ['register', { clients: 5, values: 5, lost: 10 }],
  ['register', { clients: 5, values: 1000, lost: 10 }],
  ['counter', { clients: 20, values: 3, lost: 0 }],
  ['store', { clients: 5, values: 1000, lost: 10 }],
])('judges 200 events of a %s with twenty open calls: %j', (name, shape) => {
  const events = historyOf(name, 1, { ...shape, length: 200, lies: 0 })
  expect(events.filter(([, phase]) => phase === 'call').length).toBeGreaterThanOrEqual(106)
  expect(judged(events, name)).toBeNull()
  const [op, x] = OBJECTS[name].calls(() => 0)[0]
  const wrong = [...events, ['R', 'call', op, x], ['R', 'return', op, 5000]]
  expect(judged(wrong, name).sentence).toMatch(/^R’s .* returned 5000, which no order/)
})

const done = (client, op, argument, result = null) => [
  [client, 'call', op, argument],
  [client, 'return', op, result],
]

test('names the stale read and the writes that exclude it', () => {
  const writes = [3, 4, 5].flatMap((n) => done('W', 'write', n, n))
  expect(judged([...writes, ...done('R', 'read', null, 4)], 'none', 0)).toMatchObject({
    witness: 3,
    excludedBy: [1, 2],
    sentence:
      'R’s read() returned 4, which is impossible after W’s write(4) and W’s write(5) had returned.',
  })
})

test.each([
  [done('C', 'cas', [0, 1]), 'none', /pass model=step/],
  [done('C', 'read', null).slice(1), 'none', /returns without a call/],
  [[['C', 'ask', 'read', 1]], 'none', /An event must be/],
  [done('C', 'read', null), 'broken', /a pair \(state, result\), not 0/],
])('refuses %j', (events, name, message) => expect(() => judged(events, name, 0)).toThrow(message))

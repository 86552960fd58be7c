// What the template, and the words about it, do under faults.
import { describe, expect, test } from 'vitest'
import { explain } from '../../../explanation/explain.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { faultMapOf, outcomeOf, runWith } from '../../../many-runs/what-if/fault-map.ts'
import { documentFrom } from '../../../testing/protocols/planted.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { defaultInputs } from '../default-inputs.ts'
import { department } from './department.ts'

const document = documentFrom(department)
const map = await faultMapOf(document, defaultInputs(document), 'crash')

test('if only one write succeeds, it aborts, and no money is lost', () => {
  const interventions = ['114ms:isolate:W1', '716ms:heal:cable'].map(parseFault)
  const { trace } = trial(document, { interventions })
  const all = Array.from({ length: trace.length }, (_, i) => trace.read(i))
  const values = ['newA', 'newB', 'outcome', 'balance'].map(
    (name) => all.findLast(({ entity }) => trace.localName(entity) === name)?.after,
  )
  expect(values).toEqual([5, 'refused', 'aborted', 15])
})

test.each([
  ['150ms:crash:F', 'failed', /gets no reply$/],
  ['150ms:reboot:F', 'ok', /^Every request is answered$/],
])('the map says of %s that it is %s', async (fault, result, evidence) => {
  const outcome = outcomeOf(map, await runWith(map, parseFault(fault)))
  expect(outcome).toMatchObject({ result, evidence: expect.stringMatching(evidence) })
})

const explained = async (fault: string) =>
  explain({ document, run: await runWith(map, parseFault(fault)), baseline: map.baseline })

test('a restart that cuts a request short has an effect, although its replies arrive', async () => {
  expect(await explained('204ms:reboot:W2')).toMatchObject({
    verdict: 'changed',
    title: 'W2’s request “DOUBLE” is cut short by a crash',
  })
})

test.each([
  ['120ms:reboot:F', 'counts the write as failed'],
  ['0ms:crash:F', 'cannot begin a transaction'],
])(
  'after %s a failed call is not said to give up, which only its script can do',
  async (fault, words) => {
    const causes = (await explained(fault))?.steps.at(-1)?.causes
    expect(causes?.map(({ sentence }) => sentence).join()).toContain(words)
  },
)

describe('with a copy of the client that starts at the same time', () => {
  const { processes, ...rest } = JSON.parse(department)
  const copy = { ...processes[1], name: 'carol', host: 'W2' }
  const shared = documentFrom(JSON.stringify({ ...rest, processes: [...processes, copy] }))
  const recordsWith = (...faults: string[]) => {
    const { trace } = trial(shared, { interventions: faults.map(parseFault) })
    const all = Array.from({ length: trace.length }, (_, i) => trace.read(i))
    return (name: string) =>
      all.flatMap(({ entity, after }) =>
        trace.localName(entity) === name && after !== undefined ? [after] : [],
      )
  }

  test('the one whose BEGIN is refused asks again, and both commit', () => {
    const valuesOf = recordsWith()
    expect(valuesOf('t')).toContain('refused')
    expect(valuesOf('outcome')).toEqual(['committed', 'committed'])
    expect(valuesOf('balance')).toEqual([20, 25])
  })

  test('a client that never gets a transaction writes nothing', () => {
    const valuesOf = recordsWith('110ms:crash:W1')
    expect(valuesOf('t').at(-1)).toBe('refused')
    expect([...valuesOf('newA'), ...valuesOf('newB')]).not.toContain('refused')
  })
})

test('an invariant can name its clients, which on a repeated host would be lists', () => {
  const assertions = [{ id: 'done', eventually: 'alice.balance == 20 and bob.answer == 42' }]
  const { summary } = trial(documentFrom(JSON.stringify({ ...JSON.parse(department), assertions })))
  expect(summary).toMatchObject({ violations: [], warnings: [] })
})

// What programs declare that they serve, compared with their replies, and the warnings that follow from it.
import { describe, expect, test } from 'vitest'
import { loadDocument } from '../../scenario/document/loading/load.ts'
import { WHOLE } from '../../scenario/registry/simulation.ts'
import { Result } from '../../simulation/kernel/api.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { SCRIPT_REQUESTS, type ScriptRequest } from '../../simulation/trace/script.ts'
import { records, type Trial, trial } from '../../testing/runs/trial.ts'

const BEGIN = { begin: { at: 'server', as: 't' } }
const OPEN = { at: 'server', transaction: { variable: 't' } }
const read = (label: string): object => ({ readLabel: { at: 'server', label } })
const write = (label: string): object => ({ write: { ...OPEN, label, by: 1 } })
/** Each script ends with its request. */
const SCRIPTS: Readonly<Record<ScriptRequest, readonly object[]>> = {
  send: [{ send: { to: 'server', message: 'READ' } }],
  begin: [BEGIN],
  write: [BEGIN, write('A')],
  readLabel: [read('A')],
  commit: [BEGIN, { commit: OPEN }],
  abort: [BEGIN, { abort: OPEN }],
}

function run(
  program: string,
  script: readonly object[],
  args: object = {},
  machine: object = { disk: { preset: 'arm' } },
): Trial {
  const load = loadDocument(
    {
      hosts: [{ name: 'W' }, { name: 'F', ...machine }],
      processes: [
        { name: 'server', host: 'F', program, args },
        { name: 'client', host: 'W', startMs: 2000, args: { do: script } },
      ],
    },
    { hosts: 2 },
  )
  if (!load.ok) throw new Error(load.sentence)
  return trial(load.document)
}

function isLastRefused({ trace }: Trial): boolean {
  const last = records(trace, Kind.sendClose, /^W\.client/).at(-1)
  const reply = last === undefined ? undefined : trace.bytes(trace.b(last))?.data
  if (!reply) throw new Error('The request has no reply.')
  return new DataView(reply.buffer, reply.byteOffset).getUint32(0) === Result.refused
}

const declaring = [...WHOLE.programs.values()]
  .filter(({ serves }) => serves)
  .map(({ name }) => name)

test('the servers that a user is likely to choose declare what they serve', () => {
  expect(declaring).toEqual(expect.arrayContaining(['file-server', 'transaction-server']))
})

describe.each(declaring)('%s', (program) => {
  test.each(SCRIPT_REQUESTS)('refuses “%s” exactly if there is a warning', (request) => {
    const result = run(program, SCRIPTS[request])
    expect(result.summary.warnings?.length).toBe(Number(isLastRefused(result)))
  })
})

test.each([1, 3, 8])(
  'with %i accounts, the labels with a warning are the refused ones',
  (accounts) => {
    for (const label of ['A', 'B', 'C', 'D', 'H', 'I', 'a', 'balance'])
      for (const script of [[read(label)], [BEGIN, write(label)]]) {
        const result = run('transaction-server', script, { accounts })
        expect(result.summary.warnings?.length, label).toBe(Number(isLastRefused(result)))
      }
  },
)

test('a warning names its first request and the remedy', () => {
  expect(run('file-server', SCRIPTS.commit).summary.warnings).toEqual([
    {
      place: 'processes "client": args.do[0].begin',
      says: expect.stringMatching(/runs file-server.*Give it the program transaction-server/),
    },
  ])
  expect(run('transaction-server', [read('x')]).summary.warnings?.[0]?.says).toMatch(
    /refuses the label “x”\. Use A or B; its argument accounts/,
  )
})

test('without a disk the transaction server answers nothing, and the warning says so', () => {
  const result = run('transaction-server', SCRIPTS.begin, {}, {})
  expect(records(result.trace, Kind.replied)).toEqual([])
  expect(result.summary.warnings?.[0]?.says).toContain('stops without a disk')
})

/** The exit codes and operations of runs by hand, and the verdicts of `check`. */
import { library } from '../../../scenario/registry/catalogue.ts'
import { type Outcome, outcomeOf } from '../outcome.ts'
import { PYTHON_ENTRIES } from './by-hand.ts'

/** Calls that are made one after the other. */
const CALLS: Readonly<Record<string, readonly string[]>> = {
  'ethernet-collision': ['S1:send S2 64', 'S2:send S1 1000'],
  'lost-reply': ['A:set 10', 'A:add 5', 'A:get'],
  'first-reply': ['S1:leave', 'A:send', 'S1:join', 'A:send'],
  'nobody-holds-the-list': ['A:create', 'B:join worker', 'B:leave worker', 'D:destroy'],
  'ordered-multicast': ['R1:send', 'R3:send'],
  'job-as-a-group': ['O:create 3', 'W1:leave', 'W1:join', 'O:suspend 100', 'O:destroy'],
  'intentions-list': ['A:write A 5', 'A:write B 7', 'A:commit'],
  'two-phase-commit': ['C:begin T', 'C:write T a 1', 'C:read T b', 'C:commit T'],
  'nested-transactions': [
    'W:write T1 A',
    'W:write T2 B',
    'W:abort T2',
    'W:commit T1',
    'W:commit T',
  ],
  'price-of-consistency': ['A:write a S1 S2 S3', 'B:read S3 S4 S5'],
  'processor-pool': ['W1:submit 2', 'W2:submit 1'],
  'process-migration': ['C:call', 'Old:migrate New', 'C:call'],
  'stale-cache': ['W1:open', 'W2:open', 'W1:write a', 'W1:close', 'W2:read'],
  'andrew-or-nfs': ['E:open', 'E:write b', 'E:close', 'R:open', 'R:read'],
  'optimistic-pages': [
    'C1:begin',
    'C2:begin',
    'C1:read 0',
    'C2:write 0 1',
    'C2:commit',
    'C1:commit',
  ],
  'clock-synchronization': ['C1:synchronize 50 10 30', 'C2:synchronize 0 10 10'],
  'store-and-forward': ['A:datagram', 'A:circuit'],
  'name-lookup': ['C1:open n0', 'O:move F1', 'C1:open n0'],
  'page-read': ['W:write 1 7', 'W:read 1'],
  'stable-storage': ['S:write 100', 'S:read', 'S:cleanup'],
  'forged-capability': ['Mallory:read', 'Mallory:forge', 'A:give B read-only'],
}
const CALL_GAP_MS = 300

/** Runs with a fault, or with an entry that is refused. */
const FAILURES: Readonly<Record<string, readonly (readonly string[])[]>> = {
  'causal-multicast': [['0ns:call:P1:multicast X', '0ns:lose:P1/post.1@P2']],
  'lost-reply': [['1ms:crash:S', '2ms:call:A:add 5'], ['1ms:call:A:add many']],
  'two-phase-commit': [
    ['0ns:call:C:begin T', '50ms:call:C:write T a 1', '200ms:crash:P1', '300ms:call:C:commit T'],
  ],
  'mutual-exclusion': [['0ns:crash:P2', '1ms:call:P1:request']],
  paxos: [['0ns:crash:A1', '0ns:crash:A2', '1ms:call:P1:propose X'], ['0ns:call:A1:propose X']],
}

/** Fixtures that stand for users' own files, each with its flags. */
const OWN_PROTOCOLS = [
  ['paxos'],
  ['lease-drift'],
  ['read-index'],
  ['redlock-pause'],
  ['register-bugs'],
  ['register-bugs', '--set=bug=overwrite'],
  ['paxos-bugs', '--set=bug=no-retry'],
  ['paxos-bugs', '--set=bug=unknown'],
]

function runsByHand(id: string): string[][] {
  const usual =
    PYTHON_ENTRIES[id] ?? CALLS[id]?.map((call, i) => `${i * CALL_GAP_MS}ms:call:${call}`)
  if (!usual) throw new Error(`Add calls for ${id} to CALLS.`)
  return [usual, ...(FAILURES[id] ?? [])].map((entries) => [
    ...['run', id, '--set=byHand=on', '--explain'],
    ...entries.map((entry) => `--at=${entry}`),
  ])
}

export async function recordOutcomes(): Promise<Outcome[]> {
  const recorded = []
  for (const { id, revision, switches, protocol } of library) {
    const isByHand = switches.some(({ key }) => key === 'byHand')
    const commands = [
      ...(isByHand ? runsByHand(id) : []),
      ...(protocol === undefined ? [] : [['check', id, '--runs=5', '--workers=1']]),
    ]
    for (const argv of commands)
      recorded.push({ scenario: id, revision, argv, ...(await outcomeOf(argv)) })
  }
  for (const [name, ...flags] of OWN_PROTOCOLS) {
    const argv = [
      'check',
      `--file=src/testing/fixtures/${name}.py`,
      '--runs=20',
      '--workers=1',
      ...flags,
    ]
    recorded.push({ argv, ...(await outcomeOf(argv)) })
  }
  return recorded
}

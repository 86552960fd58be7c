// @slow
// The checkers on real runs: silent where all is well, and none of them silent because it never looked.
import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { defaultInputs, runScenario } from '../../scenario/runner/run.ts'
import { ethernetCollision } from '../../systems/ethernet/scenarios/ethernet-collision/document.ts'
import { ethernetUnderLoad } from '../../systems/ethernet/scenarios/ethernet-under-load/document.ts'
import { fileServerCache } from '../../systems/files/scenarios/file-server-cache/document.ts'
import { remoteDiskBeatsLocal } from '../../systems/files/scenarios/remote-disk-beats-local/document.ts'
import { staleCache } from '../../systems/files/scenarios/stale-cache/document.ts'
import { lostReply } from '../../systems/ipc/scenarios/lost-reply/document.ts'
import { messageExchange } from '../../systems/ipc/scenarios/message-exchange/document.ts'
import { pageRead } from '../../systems/ipc/scenarios/page-read/document.ts'
import { programLoad } from '../../systems/ipc/scenarios/program-load/document.ts'
import { slowOrDead } from '../../systems/ipc/scenarios/slow-or-dead/document.ts'
import { whereTheMillisecondGoes } from '../../systems/ipc/scenarios/where-the-millisecond-goes/document.ts'
import { nameLookup } from '../../systems/naming/scenarios/name-lookup/document.ts'
import { halfDoneWork } from '../../systems/transactions/scenarios/half-done-work/document.ts'
import { spreadSeeds } from '../../testing/harness/sweep-size.ts'
import { Kind } from '../trace/kinds.ts'
import { nameIn } from '../trace/named-entities.ts'
import type { RunInputs } from '../trace/run-inputs.ts'
import { COMMON_CHECKERS } from './common-checkers.ts'

// Each of these scenarios runs under the checks of all of them. The latency budget sends 100 bytes, not V's 32.
const documents = [
  messageExchange,
  lostReply,
  whereTheMillisecondGoes,
  ethernetCollision,
  ethernetUnderLoad,
  pageRead,
  programLoad,
  slowOrDead,
  nameLookup,
  halfDoneWork,
  remoteDiskBeatsLocal,
  fileServerCache,
  staleCache,
]
const ids = [
  ...new Set([
    ...COMMON_CHECKERS.map(({ id }) => id),
    ...documents.flatMap(({ checks }) => checks),
  ]),
].filter((id) => id !== 'message-32-bytes')

function watch(document: ScenarioDocument, inputs: Partial<RunInputs> = {}) {
  const names: string[] = []
  const exercised = new Set<string>()
  const { violations } = runScenario(
    { ...document, checks: ids },
    { ...defaultInputs(document), ...inputs },
    { level: 'everything' },
    {
      chunk: ({ count, columns, entities, notes }) => {
        for (const [id, { exercisedBy }] of notes?.checks ?? [])
          if (exercisedBy !== undefined) exercised.add(id)
        entities.ends.forEach((_, i) => {
          names.push(nameIn(entities, i))
        })
        for (let i = 0; i < count; i++) {
          if (columns.kind[i] === Kind.exercised) exercised.add(names[columns.entity[i]!]!)
        }
      },
    },
  )
  return { broken: [...new Set(violations.map(({ check }) => check))], exercised }
}

const reboot = [{ time: 12_000_000, action: 'reboot', target: 'S' }]
const duplicate = [{ time: 0, action: 'duplicate', target: '*SEND*' }]

test('default runs exercise every checker without a violation', () => {
  const looked = new Set<string>()
  for (const run of [
    watch(messageExchange),
    watch(messageExchange, { parameters: { clients: 8, exchanges: 10, network: 'eth10' } }),
    watch(messageExchange, { parameters: { place: 'local', clients: 3 } }),
    watch(lostReply, { interventions: reboot }),
    watch(messageExchange, { interventions: duplicate }),
    watch(whereTheMillisecondGoes),
    watch(ethernetCollision),
    watch(ethernetUnderLoad, { parameters: { frameBytes: 64, stations: 8, runMs: 20 } }),
    watch(lostReply),
    watch(pageRead),
    watch(programLoad, { parameters: { transferKB: 8 } }),
    watch(lostReply, { parameters: { lossPercent: 30, requests: 10 } }),
    watch(slowOrDead, { parameters: { world: 'client-dies', liveness: 'reply-pending' } }),
    watch(slowOrDead, { parameters: { world: 'dead-after', liveness: 'probe' } }),
    watch(nameLookup),
    watch(halfDoneWork),
    watch(remoteDiskBeatsLocal),
    watch(fileServerCache),
    watch(staleCache),
    watch(staleCache, { parameters: { policy: 'time-out', timeoutSeconds: 1 } }),
    watch(fileServerCache, { parameters: { writes: 'delayed', delaySeconds: 2 } }),
  ]) {
    expect(run.broken).toEqual([])
    for (const id of run.exercised) looked.add(id)
  }
  // A run with a script, such as slow-or-dead, also gets a check of its scripts.
  expect([...looked].sort()).toEqual([...ids, 'scripts-run'].sort())
})

test.each([
  [{ duplicateTable: 'off' }, []],
  [{ duplicateTable: 'volatile', binding: 'unchecked' }, reboot],
])('the verdict of executed-at-most-once goes red with %o', (parameters, interventions) => {
  expect(watch(lostReply, { parameters, interventions }).broken).toEqual(['executed-at-most-once'])
})

test.each([
  ['the dice', { backoff: 'off' }, ['quiesces']],
  ['a shortest frame', { padding: 'off', frameBytes: 8 }, ['every-collision-seen']],
  ['a legal length', { cableMetres: 10_000 }, ['every-collision-seen']],
])('two stations without %s violate an invariant', (_, parameters, broken) => {
  expect(watch(ethernetCollision, { parameters }).broken).toEqual(broken)
})

test('with all its fixes on, no verdict of two to six stations goes red over many seeds', () => {
  for (const seed of spreadSeeds({ tiers: 15, full: 100 })) {
    const parameters = {
      stations: 2 + (seed % 5),
      start: seed % 2 ? 'together' : 'random',
      frames: 2,
    }
    expect([seed, watch(ethernetCollision, { seed, parameters }).broken]).toEqual([seed, []])
  }
})

test('the verdict of received-once goes red where a copy of a slow request is not known', () => {
  const run = (duplicateTable: string) => {
    const kernel = { dialect: 'v' as const, options: { duplicateTable } }
    const pause = { time: 1_000_000, action: 'slow', target: 'S', amount: 1 }
    return watch({ ...messageExchange, kernel }, { interventions: [pause] }).broken
  }
  expect(run('volatile')).toEqual([])
  expect(run('off')).toContain('received-once')
})

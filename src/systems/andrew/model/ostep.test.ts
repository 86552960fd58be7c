// @slow
// Compares AFS-2 with OSTEP's simulator. The README says how to run it on random schedules.
import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { sleepUntil } from '../../../simulation/kernel/network/frame-port.ts'
import { Allocate } from '../../../simulation/kernel/process/system-calls.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { runPrograms } from '../../../testing/runs/programs.ts'
import { records, room } from '../../../testing/runs/trial.ts'
import { Afs2Client } from './afs2-client.ts'
import { Connection } from './connection.ts'
import { DiskCache } from './disk-cache.ts'
import { volumeServer } from './server.ts'

const CLIENTS = ['C0', 'C1', 'C2']
const LIFETIME_NS = 3600e9
const machines = room({
  network: { preset: 'eth10' },
  hosts: ['S', ...CLIENTS].map((name, i) => ({
    name,
    metre: 10 * i,
    disk: { preset: 'arm', blockBytes: 4096 },
  })),
  groups: [{ name: 'clients', number: 7 }],
  processes: [],
})

/** Runs `[client, action, argument]` steps. Gives the value of each read, and for each open whether it sent anything. */
function replay(steps) {
  const results = steps.map(() => null)
  const initial = ['/a', '/b'].map((path, i) => [path, Uint8Array.of(i)])
  const programs = {
    'S.files': (pidOf) =>
      volumeServer({
        group: pidOf('clients'),
        threads: 2,
        cacheBytes: 0,
        callbackNs: LIFETIME_NS,
        callNs: 0,
        perClientNs: 0,
        initial,
      }),
  }
  for (const [me, host] of CLIENTS.entries())
    programs[`${host}.user`] = function* (pidOf) {
      const client = yield* new Afs2Client(
        new Connection(pidOf('S.files'), yield* Allocate(512)),
        new DiskCache(0),
        LIFETIME_NS,
      ).start(pidOf('clients'))
      const mine = [...steps.entries()].filter(([, [who]]) => who === me)
      let file = null
      for (const [n, [i, [, action, argument]]] of mine.entries()) {
        yield* sleepUntil((i + 1) * 1e9)
        if (action === 'open')
          file = yield* client.open(
            `/${argument}`,
            mine[n + 1][1][1] === 'write' ? 'update' : 'read',
          )
        if (action === 'read') results[i] = (yield* file.read(0, 1))[0]
        if (action === 'write') yield* file.write(0, Uint8Array.of(argument))
        if (action === 'close') yield* file.close()
      }
    }
  const { trace } = runPrograms(machines, programs)
  const remote = records(trace, Kind.fileServerCalled).map(
    (i) => Math.floor(trace.time(i) / 1e9) - 1,
  )
  return results.map((value, i) =>
    steps[i][1] === 'open' ? (remote.includes(i) ? 'fetch' : 'hit') : value,
  )
}

test('the last closer wins, and an open file keeps its contents', () => {
  const schedule =
    '0 open a,1 open a,2 open a,0 write 5,1 write 6,1 close,0 close,2 read,2 close,1 open a,1 read,0 open a,0 read'
  const steps = schedule
    .split(',')
    .map((step) => step.split(' '))
    .map(([who, ...rest]) => [Number(who), ...rest])
  expect(replay(steps).filter((each) => each !== null)).toEqual([
    'fetch',
    'fetch',
    'fetch',
    0,
    'fetch',
    5,
    'hit',
    5,
  ])
})

test.runIf(process.env.OSTEP_AFS)(
  'agrees with afs.py on 200 random schedules',
  { timeout: 300_000 },
  () => {
    const totals = { reads: 0, hit: 0, fetch: 0 }
    for (let seed = 0; seed < 200; seed++) {
      const output = execFileSync(
        'python3',
        ['-S', process.env.OSTEP_AFS, ...`-s ${seed} -C 3 -n 6 -f 2 -c -d 9`.split(' ')],
        { encoding: 'utf8' },
      )
      const lines = [
        ...output.matchAll(/c(\d) (open|read|write|close):(\w+)(?:.*-> (\d+))?.*\n(getfile)?/g),
      ]
      expect(lines).toHaveLength(54)
      const expected = lines.map(([, , action, , value, fetched]) =>
        action === 'open' ? (fetched ? 'fetch' : 'hit') : action === 'read' ? Number(value) : null,
      )
      expect(
        replay(lines.map(([, who, action, name, value]) => [Number(who), action, value ?? name])),
        `seed ${seed}`,
      ).toEqual(expected)
      for (const each of expected)
        if (each !== null) totals[typeof each === 'number' ? 'reads' : each]++
    }
    process.stdout.write(`Agreed: ${JSON.stringify(totals)}\n`)
  },
)

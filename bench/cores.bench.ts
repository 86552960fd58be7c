// The installed `check` on correct Raft and Kafka: one core against two, and against an earlier release.
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { releasedCommand } from './released-site.ts'
import { goal, limitedRatio, median, row, time } from './statistics.ts'

const SPEEDUP_MIN = 1.7
const RELEASE = '1.0.0'
const ROUNDS = 3
const COMMAND = 'dist-cli/one-machine.mjs'
const PROTOCOL = 'node_modules/.cache/one-machine/benchmark.py'
/** With the runs, and the least speed on one core against the release. */
const PROTOCOLS = [
  ['Raft', 'raft-bugs.py', 5000, 1.5],
  ['Kafka', 'kafka-high-watermark.py', 5000, 1.5],
  ['Raft with dataclasses', 'public-bugs/raft-log.py', 5000, 2],
] as const

export default function cores(): void {
  if (availableParallelism() < 2) throw new Error('This benchmark needs two cores.')
  const build = `import('./scripts/lib/project.mjs').then((m) => m.buildCommand('${COMMAND}'))`
  execFileSync(process.execPath, ['-e', build])
  const released = releasedCommand(RELEASE)
  for (const [name, file, runs, gain] of PROTOCOLS) {
    // This Kafka can lose a record when its leader reboots, and Check would stop there.
    const code = readFileSync(`src/testing/fixtures/${file}`, 'utf8')
    writeFileSync(PROTOCOL, code.replace(', reboot=[Broker]', ''))
    const args = ['check', '--file', PROTOCOL, '--runs', `${runs}`]
    const outputs = new Set<string>()
    const withWorkers = (workers: number): void => {
      const own = [COMMAND, ...args, '--workers', `${workers}`]
      outputs.add(execFileSync(process.execPath, own, { encoding: 'utf8' }))
    }
    const rounds = Array.from({ length: ROUNDS }, () => ({
      one: time(() => withWorkers(1)),
      two: time(() => withWorkers(2)),
      before: time(() => execFileSync(process.execPath, [released, ...args, '--workers', '1'])),
    }))
    if (outputs.size > 1) throw new Error(`The results for ${name} depend on the workers.`)
    const ms = (key: keyof (typeof rounds)[0]): number => median(rounds.map((each) => each[key]))
    row(`${name} on one core`, `${Math.round((1000 * runs) / ms('one'))} runs/s`)
    limitedRatio(
      `${name}: time on one core, against ${RELEASE}`,
      ms('one') / ms('before'),
      1 / gain,
    )
    goal(
      `${name}: speed on two cores, against one`,
      ms('one') / ms('two'),
      '×',
      'at least',
      SPEEDUP_MIN,
    )
  }
}

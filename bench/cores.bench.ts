/**
 * The installed `check` makes 5,000 runs of two correct versions of Raft, and of Kafka without reboots, with one thread and with
 * two. The figures are elapsed times, start-up included, so they need an idle machine.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { builtCommand } from './built-command.ts'
import { median, ratioRow, row, time } from './statistics.ts'

const RUNS = 5000
const ROUNDS = 3
const PROTOCOL = 'node_modules/.cache/one-machine/benchmark.py'
const PROTOCOLS = [
  ['Raft', 'raft-bugs.py'],
  ['Kafka', 'kafka-high-watermark.py'],
  ['Raft with dataclasses', 'public-bugs/raft-log.py'],
] as const

export default function cores(): void {
  if (availableParallelism() < 2) throw new Error('This benchmark needs two cores.')
  const command = builtCommand()
  for (const [name, file] of PROTOCOLS) {
    // This Kafka can lose a record when its leader reboots, and Check would stop there.
    const code = readFileSync(`src/testing/fixtures/${file}`, 'utf8')
    writeFileSync(PROTOCOL, code.replace(', reboot=[Broker]', ''))
    const args = ['check', '--file', PROTOCOL, '--runs', `${RUNS}`]
    const outputs = new Set<string>()
    const withWorkers = (workers: number): void => {
      const own = [command, ...args, '--workers', `${workers}`]
      outputs.add(execFileSync(process.execPath, own, { encoding: 'utf8' }))
    }
    const rounds = Array.from({ length: ROUNDS }, () => ({
      one: time(() => withWorkers(1)),
      two: time(() => withWorkers(2)),
    }))
    if (outputs.size > 1) throw new Error(`The results for ${name} depend on the workers.`)
    const ms = (key: keyof (typeof rounds)[0]): number => median(rounds.map((each) => each[key]))
    row(`${name} on one core`, `${Math.round((1000 * RUNS) / ms('one'))} runs/s`)
    ratioRow(`${name}: speed on two cores, against one`, ms('one') / ms('two'))
  }
}

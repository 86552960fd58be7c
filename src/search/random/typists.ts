/** Users who work side by side in the whole system: they save, read, build and print the project's files. */
import { NS_PER_MS } from '../../base/time-units.ts'
import { RandomStream } from '../../engine/random.ts'
import type { Intervention } from '../../trace/run-inputs.ts'
import { pick, within } from './sampling.ts'

export const TYPISTS_SCENARIO = 'whole-system'

const SESSION_MS = 20_000
const PAUSE_MAX_MS = 3000
const SOURCES = ['main.c', 'parse.c', 'scan.c', 'eval.c', 'util.c']

/** Each task is a line, and about how long it takes in ms. A line that is typed too early waits for the prompt. */
const tasksOf = (mark: string, file: string): readonly (readonly [string, number])[] => [
  [`echo draft ${mark} > note`, 100],
  [`echo ${mark} >> /tmp/log`, 100],
  [`cat ${file}`, 100],
  ['ls', 100],
  ['grep int *.c', 100],
  [`cat ${file} | sort | wc`, 100],
  [`echo // >> ${file} && make`, 2800],
  ['make -B', 3600],
  ['primes 100000 @ *', 10_000],
  [`lpr ${file}`, 400],
]

/** The users sit at W1, W2 and so on. In half of the sessions they share a directory, and otherwise each has a copy. */
export function drawTyping(seed: number, users: number): Intervention[] {
  const random = new RandomStream(seed, 'typing')
  const isShared = random.below(2) === 0
  const lines: Intervention[] = []
  for (let user = 1; user <= users; user++) {
    // Before the lesson's own first line, so that its script does not begin.
    let ms = within(random, 100, 500)
    const type = ([text, usualMs]: readonly [string, number]): void => {
      lines.push({ time: ms * NS_PER_MS, action: 'type', target: `W${user}`, text })
      ms += usualMs + within(random, 0, PAUSE_MAX_MS)
    }
    const home = `/w${user}`
    if (!isShared) type([`mkdir ${home} && cp *.c *.h Makefile ${home} && cd ${home}`, 600])
    while (ms < SESSION_MS) {
      const tasks = tasksOf(`W${user}-${lines.length}`, pick(random, SOURCES) ?? '')
      type(pick(random, tasks) ?? ['', 0])
    }
  }
  return lines
}

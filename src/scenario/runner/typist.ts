/**
 * A simulated user, who waits for the shell's prompt, pauses, and types the next task. The typist sits outside the
 * machines, so it outlives a crash of its workstation.
 */

import { NS_PER_MS } from '../../base/time-units.ts'
import { exponential } from '../../simulation/engine/logarithm.ts'
import type { RandomStream } from '../../simulation/engine/random.ts'
import { NO_EVENT, type Simulation } from '../../simulation/engine/simulation.ts'
import type { Kernel } from '../../simulation/kernel/kernel.ts'
import { typeLine } from '../../simulation/kernel/process/keyboard.ts'
import type { FoldContext } from '../../simulation/trace/fold.ts'
import {
  copyingLine,
  FIRST_SIMULATED_COMMAND,
  homeOf,
  SOURCE_FILES,
  TASKS,
  workingNs,
} from '../../simulation/trace/other-users.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { OtherUsers } from '../../simulation/trace/setup.ts'
import { SHELL_PROGRAM } from '../../simulation/trace/terminal.ts'
import type { Machines } from './build-machines.ts'

const SHORTEST_PAUSE_MS = 500
const MEAN_PAUSE_MS = 2000
/** A job's group identifier has 11 bits for its command's number. Three users cannot type so many lines in their time. */
const LAST_COMMAND = 2047

export const workstationsOf = ({ kernels }: Machines): readonly Kernel[] =>
  kernels.filter(({ bootProcesses }) =>
    bootProcesses.some(({ program }) => program === SHELL_PROGRAM),
  )

export function otherUsersIn(
  room: Machines,
  parameters: RunInputs['parameters'],
): OtherUsers | undefined {
  const untilNs = workingNs(parameters)
  const hosts = workstationsOf(room).map(({ name }) => name)
  return untilNs > 0 && hosts.length > 1 ? { hosts: hosts.slice(1), untilNs } : undefined
}

/** Call it before the machines boot. */
export function seatTypists(context: FoldContext, room: Machines, users: OtherUsers): void {
  for (const host of users.hosts) {
    const kernel = room.kernelOf.get(host) as Kernel
    const typist = new Typist(kernel, users)
    context.on('promptShown', ({ entity, directory, index }) => {
      if (context.parentOf(entity) === kernel.host) typist.seePrompt(directory, index)
    })
    context.on('crash', ({ entity }) => {
      if (entity === kernel.host) typist.awaitPrompt()
    })
  }
}

class Typist {
  private readonly kernel: Kernel
  private readonly sim: Simulation
  private readonly users: OtherUsers
  /** For the names and contents of files, which a rename leaves alone. */
  private readonly standardName: string
  private readonly home: string
  /** Two streams, so that a user does the same tasks in the same order, whatever extra prompts a fault brings. */
  private readonly pauses: RandomStream
  private readonly tasks: RandomStream
  /** The users take turns at the numbers, so that one user's delay does not renumber the commands of another. */
  private nextCommand: number
  private tasksDrawn = 0
  private hasCopy = false
  private pause = NO_EVENT

  constructor(kernel: Kernel, users: OtherUsers) {
    this.kernel = kernel
    this.sim = kernel.sim
    this.users = users
    this.standardName = this.sim.hosts.standardNameOf(kernel.name)
    this.home = homeOf(this.standardName)
    this.pauses = this.sim.random(`${kernel.name}.user.pauses`)
    this.tasks = this.sim.random(`${kernel.name}.user.tasks`)
    this.nextCommand = FIRST_SIMULATED_COMMAND + users.hosts.indexOf(kernel.name)
  }

  awaitPrompt(): void {
    this.sim.cancel(this.pause)
  }

  seePrompt(directory: string, prompt: RecordIndex): void {
    const isAtHome = directory === this.home
    this.hasCopy ||= isAtHome
    const extraMs = exponential(this.pauses.bits(), MEAN_PAUSE_MS - SHORTEST_PAUSE_MS)
    const time = this.sim.now + Math.round(SHORTEST_PAUSE_MS + extraMs) * NS_PER_MS
    if (time > this.users.untilNs || this.nextCommand > LAST_COMMAND) return
    this.pause = this.sim.at(time, () => this.type(this.nextLine(isAtHome), prompt), undefined)
  }

  private nextLine(isAtHome: boolean): string {
    if (!isAtHome) return this.hasCopy ? `cd ${this.home}` : copyingLine(this.home)
    let draw = this.tasks.below(100)
    const task = TASKS.find(({ percent }) => {
      draw -= percent
      return draw < 0
    })
    return this.oneOf(task?.lines ?? [])
      .replace('FILE', this.oneOf(SOURCE_FILES))
      .replace('MARK', `${this.standardName}-${++this.tasksDrawn}`)
  }

  private oneOf(words: readonly string[]): string {
    return words[this.tasks.below(words.length)] ?? ''
  }

  private type(text: string, prompt: RecordIndex): void {
    this.sim.follow(prompt)
    typeLine(this.kernel, { command: this.nextCommand, text })
    this.nextCommand += this.users.hosts.length
  }
}

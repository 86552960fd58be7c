/** The life of one program: wait for RUN, run the command with its redirections, report the exit status. */

import type { GuestProcess, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import { Emit, GetPid, message, Send } from '../../../../simulation/kernel/api.ts'
import { FileError } from '../../../files/model/file-client.ts'
import { COMMANDS } from '../commands/index.ts'
import { type Ending, Io } from '../commands/io.ts'
import { makeWorkers } from '../commands/make.ts'
import { exitStatusOf } from '../faults.ts'
import { atomically } from '../files/file-system.ts'
import { Request } from '../protocol.ts'
import { Rpc } from '../rpc.ts'
import { display, joinJob } from '../session.ts'
import { errorText, Refusal } from '../syntax.ts'
import { LOCAL_MANAGER, type Task } from './launch.ts'
import { guestProcess } from './migration.ts'

function* execute(io: Io): Step<number> {
  const command = COMMANDS.get(io.task.words[0] ?? '')
  if (!command) throw new Refusal('command not found')
  let status: number | undefined
  const exitStatus = (): number => status ?? (io.errors.length > 0 ? (command.failure ?? 1) : 0)
  function* keepStatus(ending: Ending): Step {
    status = (yield* ending) ?? undefined
  }
  if ('run' in command) {
    const args = yield* atomically(io.store, function* (files) {
      const found = yield* io.args(files)
      yield* io.openOutputs(files, 'check')
      return found
    })
    yield* io.attempt(keepStatus(command.run(io, args)))
  }
  yield* atomically(io.store, function* (files) {
    if ('transact' in command) {
      io.reset()
      status = undefined
      yield* io.attempt(keepStatus(command.transact(io, yield* io.args(files), files)))
    }
    yield* io.openOutputs(files, 'write')
    io.session.status = exitStatus()
  })
  yield* io.flush(true)
  return exitStatus()
}

function* main(self: Pid, task: Task, dirtyKBps: number): Program {
  const { session, words } = task
  const rpc = yield* Rpc.open()
  yield* joinJob(session)
  const parent = yield* rpc.receive()
  yield* Send(yield* GetPid(LOCAL_MANAGER, 'local'), message(Request.start))
  yield* Emit('taskBegun', {
    command: session.command,
    line: `${words.join(' ')}${task.isRetry ? ' (retry)' : ''}`,
    isRetry: task.isRetry ?? false,
  })
  let status: number
  try {
    status = yield* execute(new Io(self, rpc, task, dirtyKBps))
  } catch (error) {
    status = exitStatusOf(error)
    // After a reboot, the terminal server no longer knows that it was lost.
    if (!(error instanceof FileError && error.code === 'fenced'))
      yield* display(rpc, session, `${words[0]}: ${errorText(error)}\n`)
  }
  yield* Emit('taskEnded', { command: session.command, status })
  yield* Send(yield* GetPid(LOCAL_MANAGER, 'local'), message(Request.exited))
  yield* rpc.reply(parent, { status, volumes: session.volumes })
}

export function taskProcesses(task: Task, dirtyKBps: number): GuestProcess[] {
  const [name = '', ...args] = task.words
  // Migration replays a program from its start, so each start needs an unchanged copy.
  const image = JSON.stringify(task)
  const first = guestProcess(COMMANDS.has(name) ? name : 'program', (self) =>
    main(self, JSON.parse(image), dirtyKBps),
  )
  return [first, ...(name === 'make' ? makeWorkers(args) : [])]
}

/** The life of one program: wait for RUN, run the command with its redirections, report the exit status. */

import type { GuestProcess, Pid, Program, Step } from '../../../../kernel/api.ts'
import { Emit, GetPid, message, Send } from '../../../../kernel/api.ts'
import { FileError, writeWhole } from '../../../files/model/file-client.ts'
import { COMMANDS } from '../commands/index.ts'
import { Io } from '../commands/io.ts'
import { makeWorkers } from '../commands/make.ts'
import { marshal, toUtf8 } from '../encoding.ts'
import { exitStatusOf, SystemFault } from '../faults.ts'
import { atomically } from '../files/file-system.ts'
import { Request } from '../protocol.ts'
import { Rpc } from '../rpc.ts'
import { display, joinJob } from '../session.ts'
import { CommandError, errorText } from '../syntax.ts'
import { LOCAL_MANAGER, type Task } from './launch.ts'
import { guestProcess } from './migration.ts'
import { writePipe } from './pipes.ts'

function* execute(io: Io): Step<number> {
  const { task, rpc } = io
  const [name = ''] = task.words
  const command = COMMANDS.get(name)
  if (!command) throw new CommandError('command not found')
  const { output, append, pipeOut } = task
  if (output?.endsWith('/')) throw new FileError('isDirectory', output)
  const path = output === undefined || output === '/dev/null' ? null : io.path(output)
  let status = 0
  if ('run' in command)
    status = (yield* command.run(io, yield* atomically(io.store, (files) => io.args(files)))) ?? 0
  yield* atomically(io.store, function* (files) {
    if ('transact' in command) {
      io.output = ''
      status = (yield* command.transact(io, yield* io.args(files), files)) ?? 0
    }
    if (path !== null) yield* writeWhole(files, path, toUtf8(io.output), append)
    io.session.status = status
  })
  const text = output === undefined ? io.output : ''
  if (pipeOut) yield* writePipe(rpc, pipeOut, text)
  else if (!(yield* display(rpc, task.session, text)))
    throw new SystemFault('cannot write to the terminal')
  return status
}

function* main(self: Pid, task: Task): Program {
  const { session, words } = task
  const rpc = yield* Rpc.open()
  yield* joinJob(session)
  const parent = yield* rpc.receive()
  yield* Send(yield* GetPid(LOCAL_MANAGER, 'local'), message(Request.start))
  yield* Emit('taskBegun', {
    command: session.command,
    line: `${words.join(' ')}${task.isRetry ? ' (retry)' : ''}`,
  })
  let status: number
  try {
    status = yield* execute(new Io(self, rpc, task))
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

export function taskProcesses(task: Task): GuestProcess[] {
  const [name = '', ...args] = task.words
  // Migration replays a program from its start, so each start needs an unchanged copy.
  const image = marshal(task)
  const first = guestProcess(COMMANDS.has(name) ? name : 'program', (self) =>
    main(self, JSON.parse(image)),
  )
  return [first, ...(name === 'make' ? makeWorkers(args) : [])]
}

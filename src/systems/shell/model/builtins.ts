/** Commands that change the shell's own state, and so run in its process. */

import { message, Send, type Step } from '../../../simulation/kernel/api.ts'
import { resolvePath } from '../../../simulation/trace/terminal.ts'
import { FileError } from '../../files/model/file-client.ts'
import { INTERRUPTED } from '../records.ts'
import { type Ending, requireOperands } from './commands/io.ts'
import { expandArguments, resolve } from './commands/names.ts'
import { findTasks, processNumber } from './commands/system-commands.ts'
import { atomically } from './files/file-system.ts'
import { QuorumStore } from './files/quorum-store.ts'
import { callTransaction, storeFor } from './files/transaction-server.ts'
import { TO_FOREGROUND } from './jobs/job.ts'
import { destroyJob, killAt, killPrograms, survivalText } from './jobs/kill.ts'
import type { TaskInfo } from './jobs/manager.ts'
import { Request } from './protocol.ts'
import type { Shell, ShellJob } from './shell.ts'
import {
  CommandError,
  errorText,
  parseOptions,
  type SimpleCommand,
  unsupportedSyntax,
} from './syntax.ts'
import { BeganAt, RunsHere } from './system-calls.ts'

/** Returns its command line. */
function* killJob(shell: Shell, job: ShellJob): Step<string> {
  const silent = yield* destroyJob(shell.rpc, job.session)
  if (silent.length > 0) throw new CommandError(survivalText(silent))
  return job.text
}

/**
 * Takes a PID or a GROUP that `ps` prints, and returns what it has killed. A program's parent notices and fences it, and
 * make takes its recipes with it.
 */
function* killListed(shell: Shell, word: string): Step<string> {
  const { rpc, session } = shell
  const isProgram = ({ pid }: TaskInfo): boolean => processNumber(pid) === word
  const found = yield* findTasks(
    rpc,
    session,
    (task) => isProgram(task) || (task.group ?? processNumber(task.job)) === word,
  )
  const [first] = found
  if (!first) throw new CommandError(`${word}: no such job or process`)
  const program = found.find(isProgram)
  if (!program && first.group) throw new CommandError(`${word}: use group kill ${word}`)
  const own = [...shell.jobs.values()].find((job) => job.session.job === first.job)
  if (!program && own) return yield* killJob(shell, own)
  const tasks = program ? [program] : found
  for (const task of tasks) {
    const silent = yield* killAt(rpc, [task], task.pid)
    if (silent.length > 0) throw new CommandError(`${silent.join(', ')} did not answer`)
    // The parent asks the host on which it started the program. That is told only once the kill is certain.
    if (!(yield* BeganAt(task.pid, task.manager)))
      yield* Send(session.managers, message(Request.noteKilled, task.pid))
    if (/^make\b/.test(task.text)) yield* killPrograms(rpc, session.managers, task.job)
  }
  return tasks.map(({ text, group }) => (group ? `${text} of ${group}` : text)).join(', ')
}

function* endTransaction(shell: Shell, code: number): Step {
  const { rpc, session } = shell
  if (session.transactions.length === 0) throw new CommandError('no transaction is open')
  if ([...shell.jobs.values()].some(({ depth }) => depth > 0))
    throw new CommandError('a background job is still in the transaction; wait for it or kill it')
  const ending = { ...session }
  session.transactions = session.transactions.slice(0, -1)
  try {
    const isCommitted = yield* callTransaction<boolean>(rpc, ending, code)
    if (code === Request.commit && !isCommitted)
      throw new CommandError('a system fault made one of its commands fail')
  } catch (error) {
    if (error instanceof FileError && error.code === 'unknown') throw error
    throw new CommandError(`${errorText(error)}; aborted`)
  }
  yield* shell.print(
    code === Request.abort
      ? 'aborted'
      : session.transactions.length > 0
        ? 'committed to the enclosing transaction'
        : 'committed',
  )
}

type Builtin = (shell: Shell, args: readonly string[], command: SimpleCommand) => Ending

const builtins: Readonly<Record<string, Builtin>> = {
  *cd(shell, _args, command) {
    const { rpc, session } = shell
    const pathOf = (name: string): string => resolvePath(session.directory, name)
    const store = storeFor(rpc, session, new QuorumStore(rpc, session))
    const [path, isShown] = yield* atomically(store, function* (files) {
      const { operands } = parseOptions(yield* expandArguments(files, pathOf, command), 'LP')
      if (operands.length > 1) throw new CommandError('too many arguments')
      const name = operands[0] === '-' ? shell.previousDirectory : (operands[0] ?? shell.home)
      if (name === undefined) throw new CommandError('OLDPWD not set')
      const found = yield* resolve(files, pathOf, name || '.')
      const status = yield* files.stat(found)
      if (!status?.isDirectory) throw new FileError(status ? 'notDirectory' : 'missing', name)
      return [found, operands[0] === '-'] as const
    })
    shell.previousDirectory = session.directory
    session.directory = path
    if (isShown) yield* shell.print(path)
  },
  *begin({ rpc, session, jobs }) {
    if (session.namesHosts)
      throw new CommandError('a network operating system has no transactions across commands')
    if (session.transactions.length === 16)
      throw new CommandError('transactions nest at most 16 deep')
    if ([...jobs.values()].some(({ depth }) => depth > 0))
      throw new CommandError('wait for the transaction’s background jobs first')
    const transactions = [...session.transactions, session.job]
    yield* callTransaction(rpc, { ...session, transactions }, Request.begin)
    session.transactions = transactions
  },
  commit: (shell) => endTransaction(shell, Request.commit),
  abort: (shell) => endTransaction(shell, Request.abort),
  *history(shell, args) {
    if (args.length > 0) throw unsupportedSyntax('an argument')
    for (const [i, line] of shell.history.entries()) yield* shell.print(`${i + 1}  ${line}`)
  },
  *jobs(shell, args) {
    if (args.length > 0) throw unsupportedSyntax('an argument')
    for (const [number, { text }] of shell.jobs) yield* shell.print(`[${number}] Running  ${text}`)
  },
  *wait(shell, args) {
    const jobs = args.map((word) => {
      const job = shell.jobNamed(word)
      if (!job) throw new CommandError(`${word}: no such job`)
      return job
    })
    let status = 0
    for (const { leader } of args.length > 0 ? jobs : shell.jobs.values()) {
      if (yield* RunsHere(leader)) status = yield* shell.waitForBackground(leader)
      if (status === INTERRUPTED) return status
    }
    return args.length > 0 ? status : 0
  },
  *fg(shell, [word = '%%']) {
    const job = shell.jobNamed(word)
    if (!job) throw new CommandError(`${word === '%%' ? 'current' : word}: no such job`)
    yield* shell.print(job.text)
    if (!(yield* RunsHere(job.leader))) throw new CommandError('job has terminated')
    return yield* shell.waitFor(job.leader, job.session, TO_FOREGROUND)
  },
  *kill(shell, args) {
    const signal = args.find((each) => /^-(?!(?:9|15|(?:SIG)?(?:KILL|TERM)|-)$)/i.test(each))
    if (signal) throw unsupportedSyntax(signal, 'a job can only be destroyed')
    for (const word of requireOperands(args.filter((each) => !each.startsWith('-')))) {
      const own = shell.jobNamed(word)
      yield* shell.print(`Killed  ${yield* own ? killJob(shell, own) : killListed(shell, word)}`)
    }
  },
}

export const BUILTINS = new Map(Object.entries(builtins))

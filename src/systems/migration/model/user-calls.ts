/** A user asks the source for a migration, and the client for calls of the program. */
import type { Operations, Pid, Step } from '../../../simulation/kernel/api.ts'
import {
  Emit,
  failed,
  message,
  NO_PROCESS,
  offer,
  optional,
  Refuse,
  Send,
  Settle,
  SharedMemory,
  Show,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'

/** `obstacle` is what rules out a migration now, and `arrived` is a program that has migrated to this machine. */
export const moverState = () => ({ obstacle: '', arrived: NO_PROCESS })

/** `count` is the program's count of the user's calls. It is NaN if a crash or a lost reply leaves it unknown. */
const clientState = () => ({ program: NO_PROCESS, count: Number.NaN })

function* lookUp(home: Pid): Step<Pid> {
  const which = yield* Send(home, message(Request.whichProgram))
  return ((which.message?.value ?? NO_PROCESS) >>> 0) as Pid
}

/** A client does this at its start, because the mover answers no lookup while it copies. */
export function* findProgram(home: Pid): Step<Pid> {
  const state = yield* SharedMemory(clientState)
  state.count = 0
  state.program = yield* lookUp(home)
  return state.program
}

/** The mover sends away the program that it has started, and the forwarder one that has arrived. */
export const userMigrations = (to: string, mover?: Pid, forwarder?: Pid): Operations => ({
  offers: [offer('migrate', 'Migrate the program', optional('to', to, { choices: [to] }))],
  // Once the mover has the request, its records tell the fate.
  start: () =>
    function* (call) {
      const { obstacle, arrived } = yield* SharedMemory(moverState)
      if (obstacle) return yield* Refuse(call, obstacle)
      const carrier = arrived === NO_PROCESS ? mover : forwarder
      if (!carrier) return yield* Refuse(call, 'the program is not on this machine')
      const { message: reply } = yield* Send(carrier, message(Request.moveAway))
      return reply ? undefined : yield* Refuse(call, 'the program is no longer there')
    },
})

export const userCalls = (home: Pid, isAlone: boolean): Operations => ({
  offers: [{ name: 'call', label: 'Call the program', args: [] }],
  start: () =>
    function* () {
      const state = yield* SharedMemory(clientState)
      if (state.program === NO_PROCESS) state.program = yield* lookUp(home)
      if (state.program === NO_PROCESS)
        return yield* Settle(
          failed('not found', 'The client cannot find the program'),
          'cannot call',
          'it does not get the program’s identifier from the source',
        )
      const { message: reply, result } = yield* Send(
        state.program,
        message(Request.add, 1, isAlone ? '' : 'calls'),
      )
      if (state.count >= 0)
        yield* Emit('countHeard', { sent: state.count + 1, count: reply?.value ?? -1 })
      state.count = reply?.value ?? Number.NaN
      yield* Show('heard', reply?.value ?? 'no answer')
      if (reply) return { state: 'done', result: `${reply.value}` }
      return yield* Settle(
        failed('fails', 'The call of the program fails'),
        'reports an error',
        result === 'noAnswer'
          ? 'no machine answers for the program in time'
          : 'the program’s process no longer exists',
      )
    },
})

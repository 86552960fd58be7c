/** The two halves of an application gateway: a proxy stands in for remote servers, and an agent for remote clients. */

import type { Pid, Program, Semaphore, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  CreateSemaphore,
  defineProgram,
  Emit,
  Fork,
  machineOf,
  P,
  Receive,
  Result,
  V,
} from '../../../simulation/kernel/api.ts'
import type { Link } from '../../circuits/model/link.ts'
import {
  aboutCall,
  type Call,
  callIn,
  failure,
  LocalEnd,
  type Outcome,
  register,
} from './service.ts'
import { TRUNK_ARGS, Trunk, type TrunkOptions, trunkOptions } from './trunk.ts'

const WORKERS = 2

interface Pending {
  readonly link: Link
  readonly done: Semaphore
  outcome?: Outcome
}

function* proxy(options: TrunkOptions, services: number, attempts: number): Program {
  /** Maps transaction ids on the circuit to the workers whose local clients are blocked. */
  const pending = new Map<number, Pending>()
  let lastId = 0
  const trunk = yield* Trunk.create(options, {
    isWaiting: () => pending.size > 0,
    *received(_, [id = 0, code = 0], data) {
      const entry = pending.get(id)
      if (!entry) return
      pending.delete(id)
      entry.outcome = { code, data }
      yield* V(entry.done)
    },
    *broken(link) {
      for (const [id, entry] of pending)
        if (entry.link === link && pending.delete(id)) yield* V(entry.done)
    },
  })
  function* forward({ service, client, number, wanted }: Call, done: Semaphore): Step<Outcome> {
    for (let attempt = 0; attempt < attempts; attempt++) {
      const entry: Pending = { link: yield* trunk.connect(), done }
      pending.set(++lastId, entry)
      yield* trunk.send(entry.link, [lastId, service, client, number, wanted])
      yield* P(done)
      if (entry.outcome) return entry.outcome
      yield* Because(
        attempt + 1 < attempts ? 'repeats the call' : 'reports that the call has failed',
        'its connection to the other gateway broke before the result came',
      )
    }
    return failure(Result.failed)
  }
  function* work(number: number): Program {
    const end = new LocalEnd()
    const done = yield* CreateSemaphore(`reply${number}`, 0)
    for (;;) {
      const { from, message } = yield* Receive()
      yield* end.reply(from, message, yield* forward(callIn(message), done))
    }
  }
  yield* register(1, services)
  for (let i = 1; i <= WORKERS; i++) yield* Fork('worker', () => work(i))
  yield* trunk.run()
}

function* agent(options: TrunkOptions, published: number, isOpen: boolean): Program {
  const queue: { link: Link; id: number; call: Call }[] = []
  const queued = yield* CreateSemaphore('requests', 0)
  const trunk = yield* Trunk.create(options, {
    *received(link, [id = 0, service = 0, client = 0, number = 0, wanted = 0]) {
      queue.push({ link, id, call: { service, client: client as Pid, number, wanted } })
      yield* V(queued)
    },
  })
  function* work(): Program {
    const end = new LocalEnd()
    for (;;) {
      yield* P(queued)
      const { link, id, call } = queue.shift() as (typeof queue)[number]
      const isPublished = call.service >= 1 && call.service <= published
      const isAdmitted = isOpen || isPublished
      yield* Emit(
        'siteCallFiltered',
        { gateway: options.self, outcome: isAdmitted ? 'admitted' : 'denied' },
        aboutCall(call),
      )
      yield* Because(
        `${isAdmitted ? 'admits' : 'denies'} ${machineOf(call.client)}’s call`,
        isAdmitted && !isPublished
          ? 'its inbound filter is off'
          : `service ${call.service} is ${isPublished ? '' : 'not '}published`,
      )
      const { code, data } = isAdmitted ? yield* end.call(call) : failure(Result.refused)
      yield* trunk.send(link, [id, code], data)
    }
  }
  for (let i = 0; i < WORKERS; i++) yield* Fork('worker', work)
  yield* trunk.run()
}

export const gatewayProxy = defineProgram({
  name: 'gateway-proxy',
  args: {
    ...TRUNK_ARGS,
    agent: arg.process('the agent at the other end of the line'),
    services: arg.number('it stands in for services 1 to this, up to 64', 1),
    onReset: arg.oneOf(['fail', 'retry'], 'what happens to a call whose circuit breaks', 'fail'),
  },
  create: (args, self) =>
    proxy(trunkOptions(args, self, args.agent), args.services, args.onReset === 'retry' ? 2 : 1),
})

export const gatewayAgent = defineProgram({
  name: 'gateway-agent',
  args: {
    ...TRUNK_ARGS,
    published: arg.number('services 1 to this are published'),
    filter: arg.oneOf(['off', 'on'], 'whether it denies the others', 'on'),
  },
  create: (args, self) =>
    agent(trunkOptions(args, self, self), args.published, args.filter === 'off'),
})

/** Runs invocations of the mailbox one at a time, and activates it on demand. */

import type {
  Arguments,
  Message,
  Pid,
  Program,
  Segment,
  Step,
  Words,
} from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  Because,
  Compute,
  Emit,
  IfLost,
  joinWithAnd,
  machineOf,
  message,
  QueryProcess,
  Receive,
  Reply,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import type { NODE_ARGS } from './arguments.ts'
import { Code, MAIL_MAX } from './protocol.ts'

const INVOCATION_NS = 1e6
const FAILED = message(Result.failed)

class EdenNode {
  private readonly args: Arguments<typeof NODE_ARGS>
  private readonly buffer: Segment
  private readonly nodes: readonly Pid[]
  private readonly number: number
  /** 0 while the object is not active here. */
  private epoch = 0
  private mail = new Set<number>()
  private saved = 0

  constructor(args: Arguments<typeof NODE_ARGS>, self: Pid, buffer: Segment) {
    this.args = args
    this.buffer = buffer
    this.nodes = args.nodes
    this.number = this.nodes.indexOf(self) + 1
  }

  *invoke({ code, value, text }: Message): Step<Message> {
    if (text !== this.args.capability) return message(Result.refused)
    if (this.epoch === 0) {
      const reply = yield* this.activate()
      if (reply.code !== Result.ok) return reply
    }
    yield* Compute(INVOCATION_NS)
    if (code === Code.moveObject && value !== this.number && this.nodes[value - 1])
      return yield* this.checkpoint(value)
    if (code === Code.deliverMail) {
      yield* Emit('ejectChanged', { epoch: this.epoch, contents: [...this.mail.add(value)].join() })
      const policy = this.args.checkpoint
      const interval = policy === 'each' ? 1 : this.args.k
      if (policy !== 'never' && this.mail.size - this.saved >= interval)
        return yield* this.checkpoint(this.number)
      yield* Because(
        `acknowledges m${value} from memory`,
        policy === 'never'
          ? 'it never takes a checkpoint'
          : `it takes a checkpoint only after every ${interval} deliveries`,
      )
    }
    return message(Result.ok, this.mail.size)
  }

  private *claim(failedEpoch: number): Step<Message> {
    const grant = { rights: 'write', start: this.buffer.start, length: MAIL_MAX } as const
    return (
      (yield* Send(this.args.checksite, message(Code.claimObject, failedEpoch, '', grant)))
        .message ?? FAILED
    )
  }

  private *activate(): Step<Message> {
    let reply = yield* this.claim(0)
    const holder = reply.code === Code.objectElsewhere && this.nodes[Number(reply.text) - 1]
    if (holder && (yield* QueryProcess(holder)).result !== 'replied') {
      yield* Emit('ejectSuspected', { epoch: reply.value })
      yield* Because(
        'claims the mailbox',
        `the previous holder, ${machineOf(holder)}, does not answer its probe`,
      )
      reply = yield* this.claim(reply.value)
    }
    if (reply.code !== Result.ok) return reply
    this.epoch = reply.value
    this.mail = new Set(this.buffer.bytes.subarray(0, Number(reply.text)))
    this.saved = this.mail.size
    yield* Emit('ejectActivated', { epoch: this.epoch, contents: [...this.mail].join() })
    yield* Because(
      `restores the mailbox with ${this.mailFrom(0)}`,
      'that is what the last checkpoint holds',
      'activates the mailbox',
    )
    return reply
  }

  /** A checkpoint that names another holder moves the object there. */
  private *checkpoint(holder: number): Step<Message> {
    this.buffer.bytes.set([...this.mail])
    const request = message(Code.checkpointObject, this.epoch, String(holder), {
      rights: 'read',
      start: this.buffer.start,
      length: this.mail.size,
    })
    if (holder !== this.number)
      yield* this.deactivate('moved', 'a moving object may be active on only one node')
    const reply = (yield* Send(this.args.checksite, request)).message ?? FAILED
    if (reply.code === Code.objectElsewhere)
      yield* this.deactivate('superseded', 'the checksite reports that another node has taken over')
    if (reply.code !== Result.ok) return reply
    this.saved = this.mail.size
    yield* Emit('ejectCheckpointed', { messages: this.saved })
    yield* Because('confirms a checkpoint', 'the checksite has written the mailbox to its disk')
    return message(Result.ok, this.saved)
  }

  private *deactivate(why: string, reason: string): Program {
    this.epoch = 0
    yield* Emit('ejectDeactivated', { reason: why })
    yield* Because('drops the mailbox', reason)
  }

  private mailFrom(first: number): string {
    const mail = [...this.mail].slice(first).map((id) => `m${id}`)
    return mail.length > 3 ? `${mail.length} messages` : joinWithAnd(mail) || 'no mail'
  }

  loss(): Words | false {
    const isUnsaved = this.epoch > 0 && this.mail.size > this.saved
    return (
      isUnsaved && [
        'loses its mailbox',
        `no confirmed checkpoint holds ${this.mailFrom(this.saved)}`,
      ]
    )
  }
}

export function* node(args: Arguments<typeof NODE_ARGS>, self: Pid): Program {
  const site = new EdenNode(args, self, yield* Allocate(MAIL_MAX))
  yield* IfLost(() => site.loss())
  for (;;) {
    const { from, message: request } = yield* Receive()
    yield* Reply(yield* site.invoke(request), from)
  }
}

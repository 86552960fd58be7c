import type { LazyArguments } from '../python/objects.ts'
import type { Instance, Value } from '../python/values.ts'
import type { Call } from '../trace/calls.ts'
import type { RecordIndex } from '../trace/record.ts'
import type { ProtocolError } from '../trace/setup.ts'
import type { Machine } from './machine.ts'
import type { NodeId, RemarkName } from './model.ts'
import type { Delivery, Message } from './network.ts'

/** Sees a run. None of these calls changes what the protocol does, except by injecting faults. */
export interface Listener {
  /** Time has advanced, and nothing has happened yet at this instant. */
  advancing?(): void
  accepted?(delivery: Delivery): void
  handlerBegins?(machine: Machine, handler: string, delivery: Delivery | null, asked?: Call): void
  /** The method of an operation has returned. */
  returned?(result: Value): void
  /** At a boot, between `init` and `start`. */
  initialized?(): void
  handlerEnds?(machine: Machine): void
  recorded?(history: string, value: Value): void
  /** A crash may still keep some of the copies from leaving. */
  aboutToSend?(message: Message, receivers: readonly NodeId[]): void
  unsent?(message: Message, receivers: readonly NodeId[], because: RecordIndex): void
  sending?(message: Message, receivers: readonly NodeId[]): void
  sent?(message: Message): void
  timerSet?(ns: number): void
  marked?(machine: Machine, text: string, tone: string, isPrint: boolean): void
  remarked?(name: RemarkName, evaluate: LazyArguments, line: number, node: Instance): void
  lost?(delivery: Delivery, reason: number, because: RecordIndex): void
  finished?(message: Message): void
  /** A handler, a boot or a crash is over. */
  settled?(): void
  powerChanged?(machine: Machine): void
  failed?(error: ProtocolError): void
}

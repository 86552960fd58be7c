/** Text through the pipeline service's bounded buffer. */
import {
  message,
  type Pid,
  type Program,
  Result,
  Send,
  type Step,
} from '../../../../simulation/kernel/api.ts'
import { pipe } from '../../../pipeline/model/pipe.ts'
import { marshal, unmarshal } from '../encoding.ts'
import { SystemFault } from '../faults.ts'
import { Request } from '../protocol.ts'
import type { Rpc } from '../rpc.ts'
import { Refusal } from '../syntax.ts'
import { LoadText, StoreText } from '../system-calls.ts'

const RECORD_BYTES = 32
const RECORDS_PER_MESSAGE = 32

export const textPipe = (): Program =>
  pipe({
    capacity: 128,
    recordBytes: RECORD_BYTES,
    perMessage: RECORDS_PER_MESSAGE,
    heedsBound: true,
    newestFirst: false,
    tellsCut: true,
  })

export function* writePipe({ buffer: { start } }: Rpc, to: Pid, text: string): Step {
  const data = marshal(text)
  const size = RECORD_BYTES * RECORDS_PER_MESSAGE
  for (let at = 0; at < data.length; at += size) {
    const part = data.slice(at, at + size)
    const records = Math.ceil(part.length / RECORD_BYTES)
    const length = records * RECORD_BYTES
    yield* StoreText(start, part.padEnd(length))
    const { message: reply } = yield* Send(
      to,
      message(Request.putRecords, records, '', { rights: 'read', start, length }),
    )
    // The reader has exited without needing the rest.
    if (reply?.code === Result.refused) return
    if (reply?.code !== Result.ok) throw new SystemFault('Broken pipe')
  }
  yield* Send(to, message(Request.endOfStream))
}

export function* readPipe({ buffer: { start } }: Rpc, from: Pid): Step<string> {
  const grant = { rights: 'write', start, length: RECORD_BYTES * RECORDS_PER_MESSAGE } as const
  for (let data = ''; ;) {
    const { message: reply } = yield* Send(
      from,
      message(Request.getRecords, RECORDS_PER_MESSAGE, '', grant),
    )
    if (reply?.code === Result.ok) {
      data += yield* LoadText(start, reply.value * RECORD_BYTES)
      continue
    }
    if (!reply) throw new SystemFault('Broken pipe')
    const text = unmarshal<string>(data)
    if (text === null) throw new Refusal('Broken pipe')
    return text
  }
}

/** Write-once blocks on two disks. A block holds a page, or a link from a version to its successor. */

import type { Message, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Because,
  DiskRead,
  DiskWrite,
  Emit,
  message,
  Note,
  Result,
} from '../../../simulation/kernel/api.ts'
import { byteString, bytesOf } from '../../files/model/byte-string.ts'
import { FileError } from '../../files/model/file-client.ts'
import { BLOCKS, Request } from './protocol.ts'
import { serve } from './serve.ts'

const DISKS = [1, 2]

class Blocks {
  /** Block 0 stands for an empty subtree. */
  private readonly contents = ['']
  private readonly successors = new Map<number, number>();

  /** False if a block is unreadable on both disks. */
  *recover(): Step<boolean> {
    for (let block = 1; ; block++) {
      const copies: (Uint8Array | null)[] = []
      for (const disk of DISKS) copies.push((yield* DiskRead(block, disk)).bytes)
      const good = copies.find((bytes) => bytes?.[0])
      if (!good) return copies.some(Boolean)
      for (const disk of DISKS) if (!copies[disk - 1]?.[0]) yield* DiskWrite(block, good, disk)
      this.apply(byteString(good.subarray(0, good.indexOf(0))))
    }
  }

  /** The server has one thread, which makes test-and-set atomic. */
  *handle({ code, value, text }: Message): Step<Message> {
    if (code === Request.putTreeBlock) return message(Result.ok, yield* this.append(text))
    const contents = this.contents[value]
    if (contents === undefined) throw new FileError('io')
    if (code === Request.getTreeBlock) return message(Result.ok, value, contents)
    if (
      code === Request.setSuccessor ||
      (code === Request.testAndSetSuccessor && !this.successors.has(value))
    ) {
      if (!(Number(text) > value)) throw new FileError('io')
      const isTaken = this.successors.has(value)
      yield* this.append(`${value}>${text}`)
      yield* Emit('successorSet', { block: value, successor: Number(text) })
      if (isTaken)
        yield* Because(
          'overwrites a committed version',
          'it accepts a second successor to the same version',
        )
    }
    return message(Result.ok, this.successors.get(value) ?? 0)
  }

  private *append(text: string): Step<number> {
    const block = this.contents.length
    if (block >= BLOCKS) throw new FileError('full')
    const bytes = bytesOf(text)
    let copies = 0
    for (const disk of DISKS) if ((yield* DiskWrite(block, bytes, disk)).status === 'good') copies++
    if (copies === 0) throw new FileError('io')
    this.apply(text)
    yield* Emit('treeBlockStored', { block })
    return block
  }

  private apply(text: string): void {
    this.contents.push(text)
    const [base, successor] = text.split('>')
    if (successor) this.successors.set(Number(base), Number(successor))
  }
}

export function* blockServer(recovers: boolean): Program {
  const blocks = new Blocks()
  if (recovers && !(yield* blocks.recover()))
    return yield* Note('A block is unreadable on both disks.')
  yield* serve((request) => blocks.handle(request))
}

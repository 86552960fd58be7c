/** A user's own sessions on a cached file. Writes stay private until the close, which stores the whole file. */
import { Because, type Operations, Show, type Step } from '../../../../simulation/kernel/api.ts'
import type { Call } from '../../../../simulation/trace/calls.ts'
import type { Fate } from '../../../../simulation/trace/work.ts'
import type { ClientCache, Copy } from './cache.ts'
import { HEADER_BYTES } from './versions.ts'

/** What a user needs of the client. Both report their own errors. */
export interface SharedFile {
  open(): Step<Copy | null>
  save(bytes: Uint8Array): ReturnType<ClientCache['save']>
}

/** Tells a user's text from the workload's bytes. Its length and its UTF-16 units follow. */
const TEXT_MARK = 0xfffffffe
const LENGTH_AT = HEADER_BYTES + 4

function withText({ length }: Uint8Array, text: string): Uint8Array {
  const view = new DataView(new ArrayBuffer(length))
  view.setUint32(HEADER_BYTES, TEXT_MARK)
  view.setUint16(LENGTH_AT, text.length)
  for (let i = 0; i < text.length; i++) view.setUint16(LENGTH_AT + 2 + 2 * i, text.charCodeAt(i))
  return new Uint8Array(view.buffer)
}

/** Contents that no user has written are known by their version. */
function textOf({ bytes, version }: Copy): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  if (view.getUint32(HEADER_BYTES) !== TEXT_MARK) return `v${version}`
  return Array.from({ length: view.getUint16(LENGTH_AT) }, (_, i) =>
    String.fromCharCode(view.getUint16(LENGTH_AT + 2 + 2 * i)),
  ).join('')
}

class Session {
  private readonly file: SharedFile
  private copy: Copy | null = null
  private isChanged = false

  constructor(file: SharedFile) {
    this.file = file
  }

  /** A read or a write opens the file if it is closed. */
  *perform({ name, args: [text = ''] }: Call): Step<Fate> {
    if (name === 'close') return yield* this.close()
    if (name === 'open' && this.isChanged) {
      yield* Because('refuses the open', 'opening the file again would discard its unsaved write')
      return { state: 'failed', result: 'already open' }
    }
    const wasOpen = this.copy !== null && name !== 'open'
    if (!wasOpen) this.copy = yield* this.file.open()
    if (this.copy && name === 'write') {
      this.copy = { ...this.copy, bytes: withText(this.copy.bytes, text) }
      this.isChanged = true
    }
    yield* Show('open file', this.copy ? textOf(this.copy) : '')
    if (!this.copy) return { state: 'failed', result: 'error' }
    if (name === 'write')
      yield* Because('writes locally', 'the server gets a file only when it is closed')
    else if (wasOpen)
      yield* Because(
        'reads locally',
        'under session semantics, other workstations’ writes appear only at the next open',
      )
    const sentence =
      name === 'write' ? `The write of “${text}” stays on its workstation` : undefined
    return { state: 'done', result: textOf(this.copy), sentence }
  }

  private *close(): Step<Fate> {
    const { copy, isChanged } = this
    this.copy = null
    this.isChanged = false
    const isSafe = !copy || !isChanged || (yield* this.file.save(copy.bytes))
    yield* Show('open file', '')
    if (!isChanged)
      yield* Because(
        'stores nothing',
        copy ? 'it has not written to the file' : 'it has no open file',
      )
    if (!copy) return { state: 'failed', result: 'not open' }
    return isSafe
      ? { state: 'done', result: isChanged ? textOf(copy) : '' }
      : { state: 'failed', result: 'outcome unknown' }
  }
}

export const sessionOperations = (usual: string, attach: () => Step<SharedFile>): Operations => ({
  offers: [
    { name: 'open', label: 'Open the file', args: [] },
    { name: 'read', label: 'Read the open file', args: [] },
    {
      name: 'write',
      label: 'Write to the open file',
      args: [{ name: 'text', usual, isOptional: true }],
    },
    { name: 'close', label: 'Close the file', args: [] },
  ],
  start() {
    let session: Session | undefined
    return function* (call) {
      session ??= new Session(yield* attach())
      return yield* session.perform(call)
    }
  },
})

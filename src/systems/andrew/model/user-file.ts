/** A user's calls on the shared file, through a cache manager of their own. The records tell their fates. */
import type { Call, Operations, Step } from '../../../simulation/kernel/api.ts'
import { Emit, GetTime, IfLost, optional, Refuse } from '../../../simulation/kernel/api.ts'
import { type FileClient, FileError, type OpenFile } from '../../files/model/file-client.ts'
import { recordCall, recordCallEnd } from './application.ts'
import { digestOf, generateContents } from './contents.ts'

const path = '/notes'

export const userFile = (mount: () => Step<FileClient>, storesAtClose: boolean): Operations => ({
  offers: [
    { name: 'open', label: 'Open the file', args: [] },
    { name: 'read', label: 'Read', args: [] },
    { name: 'write', label: 'Write', args: [optional('text', 'new')] },
    { name: 'close', label: 'Close', args: [] },
  ],
  isDescribed: true,
  start(self) {
    let client: FileClient | undefined
    let file: OpenFile | undefined
    /** The digest of what has been written since the open. */
    let written: number | undefined

    function* use(open: OpenFile, { name }: Call): Step {
      if (name === 'read')
        yield* Emit('contentsRead', { digest: digestOf(yield* open.read(0, open.size)), path })
      else if (name === 'write') {
        const bytes = generateContents(self + (yield* GetTime()), open.size)
        yield* Emit('contentsWriting', { digest: digestOf(bytes), path })
        written = undefined
        yield* open.write(0, bytes)
        written = digestOf(bytes)
      } else if (written !== undefined) {
        const digest = written
        written = undefined
        yield* open.close()
        yield* Emit('contentsWritten', { digest, path })
      }
    }

    return function* (call) {
      if (file && call.name === 'open') return yield* Refuse(call, 'the file is open already')
      if (!file && call.name !== 'open')
        return yield* Refuse(
          call,
          'the file is not open',
          'only an open file can be read, written or closed',
        )
      yield* Emit('fileCallAsked', { request: call.text })
      if (!client && storesAtClose)
        yield* IfLost(
          () =>
            written !== undefined && [
              'loses its changes',
              'an AFS client sends them to the server only at the close',
            ],
        )
      client ??= yield* mount()
      const result = yield* file
        ? recordCallEnd(path, use(file, call))
        : recordCall(path, client.open(path, 'update'))
      if (call.name === 'close') file = undefined
      else if (result && !(result instanceof FileError)) file = result
      return undefined
    }
  },
})

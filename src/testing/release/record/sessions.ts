/** Records the links that the page writes for sessions in the shell, with what their terminals show. */
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { setOtherUsers } from '../../../ui/store/changes/parameter-actions.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { testPage } from '../../page/page.ts'
import { command } from '../../runs/command.ts'
import { entryOf } from './links.ts'

const SECOND = 1e9

const SESSIONS = [
  { kind: 'session', lines: ['ls', 'echo hello > note', 'cat note | wc', 'whoami', 'nonsense'] },
  { kind: 'session', lines: ['make', 'sleep 60 @ * &', 'jobs', 'ps'] },
  { kind: 'session', lines: ['ls', 'make'], hasOtherUsers: true },
  { kind: 'help', lines: ['help'] },
  { kind: 'help', lines: ['help whoami', 'whoami'] },
  { kind: 'help', lines: ['help', 'ls'], hasOtherUsers: true },
]

export async function sessionLinks(): Promise<object[]> {
  const links = []
  for (const { kind, lines, hasOtherUsers } of SESSIONS) {
    const { store, state, act, open } = testPage(libraryDocument, { plays: false })
    await open(libraryDocument('whole-system'), { entersSandbox: true })
    if (hasOtherUsers) await act(() => setOtherUsers(store, true))
    for (const line of lines) {
      await act(({ typeLine }) => typeLine('W1', line))
      await act(({ seek, cursor }) => seek({ time: cursor.time + SECOND, ordinal: -1 }))
    }
    const link = linkOf(state())
    const { fingerprint, terminals } = JSON.parse((await command('run', '--link', link)).out)
    links.push(entryOf(kind, link, { fingerprint, terminals }))
  }
  return links
}

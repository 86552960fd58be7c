/** The address bar, the history and the session storage of one tab, for tests that have no browser. */
import { newStorage } from './storage.ts'

type Install = (name: string, value: unknown) => unknown

export class FakeBrowser {
  entries: { state: unknown; hash: string }[] = [{ state: null, hash: '' }]
  /** The index of the current entry. */
  at = 0
  /** The addresses that the page has written. */
  written: string[] = []
  private listeners: Record<string, (event: object) => void> = {}

  constructor(install: Install) {
    const replaceState = (state: unknown, _title: string, url?: string): void => {
      if (url !== undefined) {
        this.written.push(url)
        location.hash = url.slice(1)
      }
      history.state = structuredClone(state)
      this.entries[this.at] = { state: history.state, hash: location.hash }
    }
    const pushState = (state: unknown, title: string, url: string): void => {
      this.entries.length = ++this.at
      replaceState(state, title, url)
    }
    // A browser moves only after the script that asks for it has ended.
    const go = (by: number): unknown => setTimeout(() => this.go(by), 10)
    install('location', { pathname: '/', search: '', hash: '' })
    install('history', { state: null, pushState, replaceState, go })
    install('addEventListener', (type, listener) => {
      this.listeners[type] = listener
    })
    install('sessionStorage', newStorage())
  }

  send(type: string): void {
    this.listeners[type]({})
  }

  /** Presses Back or Forward. */
  go(by: number): void {
    this.at += by
    history.state = this.entries[this.at].state
    location.hash = this.entries[this.at].hash
    this.send('popstate')
  }

  followLink(hash: string): void {
    this.entries.splice(this.at + 1, this.entries.length, { state: null, hash })
    this.go(1)
  }
}

/** Browsers remember a failed import() and a new deployment removes the old files, so only a reload recovers. */
import type { Notice } from './app-state.ts'

export const RELOAD = { label: 'Reload', run: (): void => location.reload() }

export function loadFailure(what: string): Notice {
  return {
    sentence: `${what} could not be loaded. The connection may be down, or the site may have been updated.`,
    action: RELOAD,
  }
}

export const notLoaded = (id: string): Notice => loadFailure(`The lesson “${id}”`)

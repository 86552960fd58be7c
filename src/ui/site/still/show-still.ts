/**
 * Shows the still of a link while the page loads. This is the script that index.html holds itself, so it imports very little.
 * The still lies over the page in a closed shadow root, where no selector of the page finds it. It is hidden from screen readers,
 * which read the opening frame and then the live page.
 */
import { firstTheme } from '../../store/first-theme.ts'
import { scenarioIn } from '../../store/links/plain-links.ts'
import { readPreference, wasPresenting } from '../../store/memory.ts'
import { characterOf, digitUnderSign, isBrowserShortcut } from '../keyboard/key-character.ts'
import { type StillIndex, stillFile, stillKey } from './still-file.ts'

/** A stored site has no stills. An embed, a reload, a presentation and a link from a page of text may each begin with another screen. */
function wantsStill(): boolean {
  const isPlain = history.state === null && !/[?&](embed|text)=/.test(location.search)
  // A sandboxed frame has no origin, and may not ask for the service worker.
  return isPlain && !wasPresenting() && origin !== 'null' && !navigator.serviceWorker?.controller
}

/** Unlike `DOMParser`, this request needs no policy for Trusted Types. */
function requestPage(link: string): Promise<Document | null> {
  const request = new XMLHttpRequest()
  request.open('GET', stillFile(link))
  request.responseType = 'document'
  request.send()
  return new Promise((resolve) => {
    request.onloadend = () => resolve(request.responseXML)
  })
}

function addStyleSheet(root: ShadowRoot, href: string): Promise<unknown> {
  const link = document.createElement('link')
  root.append(Object.assign(link, { rel: 'stylesheet', crossOrigin: '', href }))
  return new Promise((resolve) => link.addEventListener('load', resolve))
}

/** Notes on the host what the reader does, for use-handover.ts. */
function keepActions(host: HTMLElement, screen: Element): void {
  const pressNext = (): void => {
    if ('failed' in host.dataset) location.reload()
    else host.dataset.next = ''
  }
  screen.querySelector('.next')?.addEventListener('click', pressNext)
  const choices = screen.querySelectorAll<HTMLElement>('.choice[aria-disabled="false"]')
  addEventListener('keydown', (event) => {
    if (!host.isConnected || isBrowserShortcut(event)) return
    // Once the live page listens, it takes this key and keeps it itself.
    if (event.key === 'PageDown') setTimeout(() => event.defaultPrevented || pressNext())
    if (readPreference('single-keys') !== 'off')
      choices[Number(digitUnderSign(event) ?? characterOf(event)) - 1]?.click()
  })
  for (const [i, choice] of choices.entries())
    choice.addEventListener('click', () => {
      host.dataset.choice = String(i)
      for (const each of choices) each.classList.toggle('mine', each === choice)
    })
  screen.addEventListener('scroll', () => {
    host.dataset.scrolled = String(screen.scrollTop)
  })
  // What a screen reader cannot see must not take the focus.
  screen.addEventListener('mousedown', (event) => event.preventDefault())
}

async function fill(host: HTMLElement, styles: readonly string[]): Promise<void> {
  const link = location.hash
  const root = host.attachShadow({ mode: 'closed' })
  const sheets = styles.map((href) => addStyleSheet(root, href))
  const [page] = await Promise.all([requestPage(link), ...sheets])
  // Another link may have the same key, and a host may answer a missing file with any page.
  if (page?.body?.dataset.link !== link) return
  const screen = [...page.body.children].find(
    (each) => matchMedia(each.getAttribute('data-window') ?? '').matches,
  )
  if (!screen) return
  // The content policy refuses a style in markup, but not one that a script sets.
  for (const each of screen.querySelectorAll<HTMLElement>('[data-style]'))
    each.style.cssText = each.dataset.style ?? ''
  keepActions(host, screen)
  root.append(screen, document.querySelector('.sprite')?.cloneNode(true) ?? '')
  host.hidden = false
  // As the live page does, for a verdict below a phone's picture.
  screen.querySelector('.choice.right')?.scrollIntoView({ block: 'nearest' })
}

/**
 * The still must not hide another screen, another link's page, a notice, or the advice for a page that cannot start.
 * After a failed download, however, it is all that there is to read, so it stays and reports the failure itself.
 */
function giveWay(host: HTMLElement): void {
  const hidesNews = (): boolean =>
    !document.querySelector('.opening, .story-panel') ||
    document.querySelector('.failure, .notice, .old-browser') !== null
  const changes = new MutationObserver(() => {
    if (!('failed' in host.dataset) && hidesNews()) host.remove()
    if (!host.isConnected) changes.disconnect()
  })
  changes.observe(document.body, { childList: true, subtree: true })
  addEventListener('hashchange', () => host.remove())
  // The focus must not move through controls that lie under the still.
  addEventListener('keydown', ({ key }) => key === 'Tab' && hidesNews() && host.remove())
  const fail = (): void => host.setAttribute('data-failed', '')
  addEventListener('vite:preloadError', fail)
  const onError = ({ target }: Event): void => {
    if (target === window) host.remove()
    else if (target instanceof HTMLScriptElement || target instanceof HTMLLinkElement) fail()
  }
  addEventListener('error', onError, true)
}

export function showStill({ keys, styles }: StillIndex): void {
  document.documentElement.dataset.theme = firstTheme()
  const isListed = keys.match(/..../g)?.includes(stillKey(location.hash))
  if (!isListed || scenarioIn(location.hash) === '' || !wantsStill()) return
  const host = Object.assign(document.createElement('div'), { className: 'still', hidden: true })
  host.setAttribute('aria-hidden', 'true')
  // This also keeps the Tab key out of the shadow root.
  host.tabIndex = -1
  const start = (): void => {
    document.body.append(host)
    giveWay(host)
    void fill(host, styles)
  }
  // This comes when the markup has been read, and before any bundle runs.
  document.addEventListener('readystatechange', start, { once: true })
}

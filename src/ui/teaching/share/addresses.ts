/** The addresses that Share hands out. */
import type { StudentsAddress } from '../../../sharing/links/students-link.ts'

/** Who can open an address. */
export type Reach = 'computer' | 'network' | 'public'

const LOOPBACK = /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/
const PRIVATE =
  /^((10\.\d+|192\.168|169\.254|172\.(1[6-9]|2\d|3[01]))(\.\d+){2}|\[f[cde]\w\w:.*|.+\.local|[\w-]+)$/

export function reachOf(address: string): Reach {
  const { protocol, hostname } = new URL(address)
  if (!/^https?:$/.test(protocol) || LOOPBACK.test(hostname)) return 'computer'
  return PRIVATE.test(hostname) ? 'network' : 'public'
}

/** Reads a typed or pasted address of the site; null if it is not a web address. */
export function parseBase(typed: string): string | null {
  const text = typed.trim()
  const hasScheme = /^[a-z][a-z\d+.-]*:(?!\d)/i.test(text)
  try {
    const url = new URL(hasScheme ? text : `https://${text}`)
    const isHost = /^([\w-]+\.)*[\w-]+\.?$|^\[/.test(url.hostname) && !text.startsWith('/')
    if (!/^https?:$/.test(url.protocol) || !isHost) return null
    // The page's files are relative to its folder.
    const slash = /(\/|\.[a-z]{3,5})$/i.test(url.pathname) || url.search !== '' ? '' : '/'
    return `${url.origin}${url.pathname}${slash}${url.search}`
  } catch {
    return null
  }
}

/** The full page at `base`, or where it is now, with the current lecture path. */
export function pageAddress(current: string, base: string | null): string {
  const url = new URL(base ?? current)
  const path = new URL(current).searchParams.get('path')
  url.searchParams.delete('embed')
  if (path === null) url.searchParams.delete('path')
  else url.searchParams.set('path', path)
  url.hash = ''
  return url.href
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '"': '&quot;',
  '<': '&lt;',
  '>': '&gt;',
}
const attribute = (text: string): string => text.replace(/[&"<>]/g, (sign) => ENTITIES[sign] ?? '')

export function iframeCode(link: StudentsAddress, title: string): string {
  const url = new URL(link)
  url.searchParams.delete('path')
  url.searchParams.set('embed', '1')
  return `<iframe src="${attribute(url.href)}" title="${attribute(title)}" width="960" height="540" style="border:0;max-width:100%" allow="clipboard-write; fullscreen; screen-wake-lock"></iframe>`
}

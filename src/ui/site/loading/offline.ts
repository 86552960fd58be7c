/** Offline use through a service worker. A new version waits until the user accepts it or closes every tab. */
import { create, type StoreApi } from 'zustand'
import { SERVICE_WORKER_URL, trustedScriptUrl } from '../../../worker/start.ts'
import { isWindow, PHONE_WINDOW } from '../../drawing/controls/use-narrow.ts'
import type { Store } from '../../store/app-state.ts'

/** Only this build has the service worker, the manual and the single file beside it. */
export const IS_FULL_SITE = import.meta.env.MODE === 'site'

interface OfflineState {
  /** It is `unavailable` until the page has looked for the store, and where it cannot make one. */
  readonly status: 'unavailable' | 'absent' | 'storing' | 'stored'
  /** Whether a newer version is stored and waiting. */
  readonly hasUpdate: boolean
}
export const useOffline = create<OfflineState>(() => ({ status: 'unavailable', hasUpdate: false }))

const siteUrl = (): string => new URL('.', location.href).href

/** Every open tab holds this lock, which lets tabs be counted. */
const tabLock = (): string => `one-machine ${siteUrl()}`

let holdsLock = false

let registered: Promise<ServiceWorkerRegistration | undefined> = Promise.resolve(undefined)

/** A service worker can outlive its store, which another site on the same host may delete. */
const hasStore = (): Promise<boolean> =>
  caches.match('index.html', { ignoreSearch: true }).then(Boolean, () => false)

/** Plain HTTP and some private windows have no service workers, and a frame in another page does not store the site. */
function canStore(): boolean {
  try {
    return IS_FULL_SITE && parent === window && Boolean(navigator.serviceWorker)
  } catch {
    // A sandboxed page may not even ask.
    return false
  }
}

const withoutStore = (): OfflineState['status'] => (canStore() ? 'absent' : 'unavailable')

function statusOf(
  { active, waiting, installing }: ServiceWorkerRegistration,
  isStored: boolean,
): OfflineState['status'] {
  if (active?.state === 'activated') return isStored ? 'stored' : withoutStore()
  const worker = active ?? waiting ?? installing
  return worker && worker.state !== 'redundant' ? 'storing' : withoutStore()
}

/** Follows a site that is already stored, which keeps it updating. Only `shouldStore` makes a new store. */
async function register(shouldStore: boolean): Promise<ServiceWorkerRegistration | undefined> {
  const { serviceWorker, locks } = navigator
  // The registration may be that of a copy of the site in a folder above.
  if (!shouldStore && (await serviceWorker.getRegistration())?.scope !== siteUrl()) return undefined
  const registration = await serviceWorker.register(trustedScriptUrl(SERVICE_WORKER_URL))
  if (registration.active && !(await hasStore())) {
    // Only a new service worker fills the store. That is left to the next visit, because Chromium would now revive the old one.
    await registration.unregister()
    return undefined
  }
  const report = (): void => {
    const { active, waiting, installing } = registration
    useOffline.setState({ hasUpdate: Boolean(active && waiting) })
    void hasStore().then((isStored) =>
      useOffline.setState({ status: statusOf(registration, isStored) }),
    )
    for (const worker of [active, waiting, installing])
      worker?.addEventListener('statechange', report)
  }
  registration.addEventListener('updatefound', report)
  document.addEventListener('visibilitychange', report)
  report()
  if (!holdsLock)
    locks.request(tabLock(), { mode: 'shared' }, () => new Promise(() => {})).catch(() => undefined)
  holdsLock = true
  return registration
}

function enableOffline(shouldStore: boolean): void {
  if (!IS_FULL_SITE) return
  registered = registered.then(async (known) => {
    if (known && !shouldStore) return known
    // The page works without a service worker.
    const registration = await register(shouldStore).catch(() => undefined)
    if (!registration) useOffline.setState({ status: withoutStore() })
    return registration
  })
}

/** Stores the site at the user's request. */
export function storeSite(): void {
  useOffline.setState({ status: 'storing' })
  enableOffline(true)
}

const WAIT_MS = 2000

/** Storing the whole site must not compete with opening a lesson, however long that takes. */
function afterOpening(store: StoreApi<Store>, action: () => void): void {
  setTimeout(() => {
    const { screen, stepsLocated, refused } = store.getState()
    const isSimulating = screen === 'scenario' && !stepsLocated && refused === null
    if (screen === 'opening' || isSimulating) afterOpening(store, action)
    else action()
  }, WAIT_MS)
}

const savesData = (): boolean =>
  (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true

/** A small window on a computer is no phone. */
const isPhone = (): boolean => isWindow(PHONE_WINDOW) && isWindow('(pointer: coarse)')

/** Someone who only follows a link downloads only what it needs, and the phones of a class share one line. */
const wantsStore = ({ screen, presenting }: Store): boolean =>
  (screen === 'gallery' || presenting) && canStore() && !savesData() && !isPhone()

/** Looks for a stored site, and stores it once the user visits the gallery or presents. */
export function enableOfflineLater(store: StoreApi<Store>): void {
  let isWanted = wantsStore(store.getState())
  const schedule = (): void => afterOpening(store, () => enableOffline(isWanted))
  schedule()
  store.subscribe((state) => {
    if (isWanted || !wantsStore(state)) return
    isWanted = true
    schedule()
  })
  if (!canStore()) return
  const { serviceWorker } = navigator
  // A button that appeared later would move the controls below it.
  if (!serviceWorker.controller) useOffline.setState({ status: 'absent' })
  // Another tab may store the site, and an update must then count this one.
  serviceWorker.addEventListener('controllerchange', () => enableOffline(false))
}

/** `not stored`: this page did not come from the service worker, so a reload gets the newest version. */
export type UpdateCheck = 'found' | 'none' | 'failed' | 'not stored'

/** Asks the host for a new version now, and waits until that is stored. */
export async function checkForUpdate(): Promise<UpdateCheck> {
  enableOffline(false)
  const registration = await registered
  if (!registration || !navigator.serviceWorker.controller) return 'not stored'
  const isReached = await registration.update().then(
    () => true,
    () => false,
  )
  const { installing, waiting } = registration
  if (!installing) return waiting ? 'found' : isReached ? 'none' : 'failed'
  await new Promise((resolve) => installing.addEventListener('statechange', resolve))
  return installing.state === 'redundant' ? 'failed' : 'found'
}

/** public/update.html reads from this key where to return. */
const BEFORE_UPDATE = 'one-machine.before-update'

/** Reloads into the new version. Returns false if another tab is open, because the update would delete its files. */
export async function applyUpdate(): Promise<boolean> {
  const { held = [] } = await navigator.locks.query()
  if (held.filter(({ name }) => name === tabLock()).length > 1) return false
  // Any request of this page could keep the old service worker in charge, so a page that makes none replaces the worker.
  const before = { address: location.href, state: history.state }
  sessionStorage.setItem(BEFORE_UPDATE, JSON.stringify(before))
  location.replace('./update.html')
  return true
}

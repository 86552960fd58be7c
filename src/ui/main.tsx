/** Entry point of the page. */
import { createRoot } from 'react-dom/client'
import { guardTouchedSliders } from './controls/touched-sliders.ts'
import './loading/encoded-hash.ts'
import './chrome/chrome.css'
import { preloadWorker } from '../worker/start.ts'
import { App, preloadScenarioScreen } from './app.tsx'
import { tolerateTranslation } from './chrome/translation.ts'
import { Boundary } from './loading/boundary.tsx'
import { isSupported, OLD_BROWSER } from './loading/browser-support.ts'
import { requestLesson } from './loading/early-requests.ts'
import { forgetFailedPreloads } from './loading/failed-preloads.ts'
import { enableOfflineLater } from './loading/offline.ts'
import { createPageStore, withRuntime } from './loading/page-store.ts'
import { loadLab } from './loading/parts.ts'
import { leavePreviewAddress } from './loading/preview-address.ts'
import { listenToClassFiles } from './marking/drop.ts'
import { labQueryIn, scenarioIn } from './store/links/plain-links.ts'
import { loadFailure } from './store/load-failure.ts'
import { wasPresenting } from './store/memory.ts'
import { browserZoom, watchBrowserZoom } from './store/pictures/browser-zoom.ts'
import { takeMarker } from './text-page/passage.ts'

forgetFailedPreloads()
leavePreviewAddress()
takeMarker()
const isLink = location.hash.length > 1
const embed = new URLSearchParams(location.search).get('embed') === '1'
const store = createPageStore({
  embed,
  screen: isLink ? 'opening' : 'gallery',
  presenting: isLink && !embed && wasPresenting(),
})
document.documentElement.dataset.theme = store.getState().theme
withRuntime(store, () => {
  if (embed && parent !== window)
    import('./embed/embed.ts').then(
      ({ connectToHost }) => connectToHost(store),
      () => store.getState().notify(loadFailure('The slide deck controls')),
    )
})
listenToClassFiles(store)
// The user may zoom before any picture is drawn.
browserZoom()
watchBrowserZoom(browserZoom)
// What a link needs is requested now, and not after the runtime has read it.
if (isLink) void requestLesson(scenarioIn(location.hash), preloadScenarioScreen)
else void preloadWorker()
if (labQueryIn(location.hash) !== null) loadLab().catch(() => undefined)
// Outside the application, which such a browser may be unable to show.
if (!isSupported())
  document.body.prepend(
    Object.assign(document.createElement('p'), {
      className: 'old-browser',
      textContent: OLD_BROWSER,
    }),
  )
tolerateTranslation(document.body)
guardTouchedSliders()
enableOfflineLater(store)

createRoot(document.getElementById('root') as HTMLElement).render(
  <Boundary>
    <App store={store} />
  </Boundary>,
)

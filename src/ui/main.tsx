/** Entry point of the page. */
import { createRoot } from 'react-dom/client'
import { guardTouchedSliders } from './drawing/controls/touched-sliders.ts'
import './site/loading/encoded-hash.ts'
import './site/chrome/chrome.css'
import { preloadWorker } from '../worker/start.ts'
import { App, preloadScenarioScreen } from './app.tsx'
import { tolerateTranslation } from './site/chrome/translation.ts'
import { Boundary } from './site/loading/boundary.tsx'
import { isSupported, OLD_BROWSER } from './site/loading/browser-support.ts'
import { requestLesson } from './site/loading/early-requests.ts'
import { forgetFailedPreloads } from './site/loading/failed-preloads.ts'
import { enableOfflineLater } from './site/loading/offline.ts'
import { createPageStore, withRuntime } from './site/loading/page-store.ts'
import { loadLab } from './site/loading/parts.ts'
import { leavePreviewAddress } from './site/loading/preview-address.ts'
import { takeMarker } from './site/text-page/passage.ts'
import { labQueryIn } from './store/links/plain-links.ts'
import { loadFailure } from './store/load-failure.ts'
import { wasPresenting } from './store/memory.ts'
import { browserZoom, watchBrowserZoom } from './store/pictures/browser-zoom.ts'
import { listenToClassFiles } from './teaching/marking/drop.ts'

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
    import('./teaching/embed/embed.ts').then(
      ({ connectToHost }) => connectToHost(store),
      () => store.getState().notify(loadFailure('The slide deck controls')),
    )
})
listenToClassFiles(store)
// The user may zoom before any picture is drawn.
browserZoom()
watchBrowserZoom(browserZoom)
// What a link needs is requested now, and not after the runtime has read it.
if (isLink) void requestLesson(location.hash, preloadScenarioScreen)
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

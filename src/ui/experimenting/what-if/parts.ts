/** The two halves of the “What if?” map, which load together. */
import './what-if.css'

export { MapPane } from './map-pane.tsx'
export { MapPicture } from './map-picture.tsx'
export { prepareMap } from './map-runs.ts'

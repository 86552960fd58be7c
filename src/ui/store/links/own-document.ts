/**
 * The code that validates a user's own document and puts it in a link. Few users need it, so the page loads it when
 * idle or when a file is opened.
 */
import { CARRIER } from '../../../sharing/links/payloads.ts'
import { setCarrier } from './carrier.ts'

export {
  DOCUMENT_BYTES_MAX,
  HOST_LIMITS,
  loadDocument,
} from '../../../scenario/document/loading/load.ts'

setCarrier(CARRIER)

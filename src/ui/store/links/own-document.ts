import { CARRIER } from '../../../sharing/links/payloads.ts'
import { setCarrier } from './carrier.ts'

export {
  HOST_LIMITS,
  loadDocument,
} from '../../../scenario/document/loading/load.ts'

setCarrier(CARRIER)

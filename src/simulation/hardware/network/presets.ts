/** Rings and lines. All carry 48-bit addresses, so that frames can be bridged to the 10 Mb/s Ethernet (our choice). */
import { NETWORK_PRESETS, type NetworkPreset } from '../ethernet/network-presets.ts'

export interface LinkPreset extends NetworkPreset {
  readonly kind: 'ring' | 'line'
  readonly payloadMaxBytes: number
  /** Bytes on the wire around a payload, whatever the address size. */
  readonly framingBytes: number
  readonly stationNs?: number
  readonly ttrtMs?: number
}

const BASE = {
  ...(NETWORK_PRESETS.eth10 as NetworkPreset),
  gapBits: 0,
  jamBits: 0,
  preambleBits: 0,
  payloadMinBytes: 0,
}

const FDDI: LinkPreset = {
  ...BASE,
  kind: 'ring',
  name: 'fddi',
  label: 'FDDI, 100 Mb/s',
  bitNs: 10,
  nsPerMetre: 5.085,
  preambleBits: 64,
  framingBytes: 20,
  payloadMaxBytes: 4478,
  stationNs: 1000,
  ttrtMs: 8,
  source:
    'frames of up to 4,500 bytes (RFC 2019); recommended TTRT of 8 ms; framing and delays recalled',
}

export const LINK_PRESETS: Readonly<Record<string, LinkPreset>> = {
  fddi: FDDI,
  fddi10k: {
    ...FDDI,
    name: 'fddi10k',
    label: 'FDDI with 10 KB frames (hypothetical)',
    payloadMaxBytes: 10_240,
    source: 'the survey’s example; real FDDI frames are smaller',
  },
  ring12: {
    ...BASE,
    kind: 'ring',
    name: 'ring12',
    label: 'Apollo token ring, 12 Mb/s',
    bitNs: 1000 / 12,
    framingBytes: 18,
    payloadMaxBytes: 2048,
    stationNs: 250,
    source: 'rate recalled; framing and station delay are our choice',
  },
  wan: {
    ...BASE,
    kind: 'line',
    name: 'wan',
    label: 'Leased line, 56 kb/s',
    bitNs: 1e6 / 56,
    framingBytes: 6,
    payloadMaxBytes: 1500,
    source: 'rate of the fastest Pup lines; framing is our choice',
  },
  link: {
    ...BASE,
    kind: 'line',
    name: 'link',
    label: 'Transputer link, 10 Mb/s',
    bitNs: 100,
    framingBytes: 0,
    payloadMaxBytes: 65_535,
    source: 'nominal rate; per-byte framing and acknowledgements are omitted',
  },
}

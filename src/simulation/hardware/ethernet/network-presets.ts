/** Published Ethernet parameters. A bit time may be fractional, so durations are round(k · bit), not k · round(bit). */
export interface NetworkPreset {
  readonly name: string
  readonly label: string
  readonly bitNs: number
  /** Propagation delay; 4.33 ns/m for thick coax. */
  readonly nsPerMetre: number
  readonly gapBits: number
  readonly slotBits: number
  readonly preambleBits: number
  readonly jamBits: number
  /** The sizes of the fields around the payload. */
  readonly addressBytes: number
  readonly typeBytes: number
  readonly checkBytes: number
  /** Replaces their sum on rings and lines. */
  readonly framingBytes?: number
  readonly payloadMinBytes: number
  readonly attemptsMax: number
  /** The backoff range doubles this many times. The Alto's microcode has an 8-bit mask; the 10 Mb/s standard says 10. */
  readonly backoffLimit: number
  /** The contention slot under the 1/Q access rule. */
  readonly contentionNs: number
  readonly broadcast: number
  readonly source: string
}

export const NETWORK_PRESETS: Readonly<Record<string, NetworkPreset>> = {
  eth3: {
    name: 'eth3',
    label: 'Experimental Ethernet, 2.94 Mb/s',
    bitNs: 340,
    nsPerMetre: 4.33,
    gapBits: 0,
    slotBits: 112,
    preambleBits: 1,
    jamBits: 8,
    addressBytes: 1,
    typeBytes: 2,
    checkBytes: 2,
    payloadMinBytes: 0,
    attemptsMax: 16,
    backoffLimit: 8,
    contentionNs: 16_000,
    broadcast: 0,
    source:
      'bit of two Alto clocks, one sync bit; 8-bit addresses, 16-bit check (recalled); retry unit 38 µs (recalled); frames of 1,088 bytes allowed as V sent them (our choice)',
  },
  eth10: {
    name: 'eth10',
    label: 'Ethernet, 10 Mb/s',
    bitNs: 100,
    nsPerMetre: 4.33,
    gapBits: 96,
    slotBits: 512,
    preambleBits: 64,
    jamBits: 32,
    addressBytes: 6,
    typeBytes: 2,
    checkBytes: 4,
    payloadMinBytes: 46,
    attemptsMax: 16,
    backoffLimit: 10,
    contentionNs: 51_200,
    broadcast: 0xffffffffffff,
    source: 'slot 51.2 µs, gap 96 and jam 32 bits; minimum frame 64 bytes; 16 attempts (standard)',
  },
  'paper-1976': {
    name: 'paper-1976',
    label: 'As computed in 1976, 3 Mb/s',
    bitNs: 1000 / 3,
    nsPerMetre: 4.33,
    gapBits: 0,
    slotBits: 48,
    preambleBits: 0,
    jamBits: 4,
    addressBytes: 1,
    typeBytes: 2,
    checkBytes: 2,
    payloadMinBytes: 0,
    attemptsMax: 16,
    backoffLimit: 8,
    contentionNs: 16_000,
    broadcast: 0,
    source:
      'Metcalfe and Boggs 1976, Table I: 3 Mb/s, slots of 16 µs, no overhead; jam (our choice)',
  },
}

/** The length on the wire of a frame with this payload, including the preamble. */
export function frameBits(preset: NetworkPreset, payloadBytes: number): number {
  const overhead = overheadBytes(preset)
  return preset.preambleBits + 8 * (overhead + Math.max(payloadBytes, preset.payloadMinBytes))
}

/** The same for a frame whose size already includes its header and checksum. */
export function wireBits(preset: NetworkPreset, frameBytes: number): number {
  return preset.preambleBits + 8 * frameBytes
}

/** The size of the addresses, the type field and the checksum. */
export function overheadBytes(preset: NetworkPreset): number {
  return preset.framingBytes ?? 2 * preset.addressBytes + preset.typeBytes + preset.checkBytes
}

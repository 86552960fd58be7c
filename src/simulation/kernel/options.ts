/** The kernel settings that a scenario can change. Defaults marked X are design choices with no published value. */
export interface KernelOptions {
  /** Retransmission timer T, ns (X: 100 ms). */
  readonly retransmitNs: number
  /** Retransmissions before a Send fails, N (X: 5). */
  readonly retriesMax: number
  /** How long an alien caches its reply, ns (X: 1,000 ms). Below (N + 1) · T, or the interval of the probes, a request whose reply was lost is executed again. */
  readonly alienRetentionNs: number
  /** Alien descriptors in the fixed pool (X: 8). */
  readonly aliens: number
  /** Whether duplicates are filtered, and whether the filter survives a reboot. */
  readonly duplicateTable: 'off' | 'volatile' | 'kept'
  /** Whether a packet for another incarnation of this kernel is refused. */
  readonly binding: 'unchecked' | 'checked'
  /** How a message passes between two address spaces on one host. */
  readonly localTransfer: 'memory' | 'registers'
  /**
   * How a client's kernel learns that a slow server is alive: not at all, from the REPLY-PENDING that answers each
   * retransmission (V), or from the ALIVE that answers an ENQUIRE (Amoeba).
   */
  readonly liveness: 'bare-timeout' | 'reply-pending' | 'probe'
  /** Interval between ENQUIREs until the request is acknowledged, ns (Amoeba: 1 s). */
  readonly enquireNs: number
  /** Interval between ENQUIREs after that, ns (Amoeba's crash timer: 20 s). */
  readonly probeNs: number
  /** How long a probed server may be silent before it counts as dead, ns (Amoeba: 220 s, with ten retries). */
  readonly silenceNs: number
  /** Whether work for a crashed client is aborted once its host is seen to have rebooted. */
  readonly orphans: 'left' | 'exterminated'
  /** Whether the first part of a readable segment is piggybacked on its Send. */
  readonly segments: 'on' | 'off'
  /** Whether moves are checked against the message's grant. */
  readonly grantCheck: 'on' | 'off'
  /** The protocol for data larger than a packet, and what it retransmits after a loss. */
  readonly bulk: 'blast' | 'window' | 'stop-and-wait'
  readonly onError: 'whole' | 'go-back-n' | 'selective'
  /** The window size, if `bulk` is `window`. */
  readonly windowPackets: number
  /** Whether a restricted group keeps out other users. */
  readonly groupUsers: 'checked' | 'unchecked'
  /** Whether a multicast reaches only its own group, or every group that shares its address. */
  readonly groupMatch: 'identifier' | 'address'
  /** Whether a kernel without members answers a multicast with a NACK. */
  readonly groupNack: 'never' | 'always'
  /** How many unanswered queries make a kernel conclude that a group does not exist (X: 2). */
  readonly groupProbes: number
  /** The range of random group numbers (X: nearly all that fit). A small range provokes collisions. */
  readonly groupNumbers: number
  /** What happens to a reply that arrives after the client's next Send. */
  readonly lateReplies: 'discarded' | 'accepted'
  /** Whether a process that ends leaves its groups. */
  readonly groupDead: 'removed' | 'kept'
  /** Replies to a group Send wait a random time up to this, ns (X: 0, no jitter). */
  readonly replyJitterNs: number
  /** Whether guests have a lower priority than the host's own processes. */
  readonly guests: 'behind' | 'equal'
}

export const DEFAULT_OPTIONS: KernelOptions = {
  retransmitNs: 100_000_000,
  retriesMax: 5,
  alienRetentionNs: 1_000_000_000,
  aliens: 8,
  duplicateTable: 'volatile',
  binding: 'unchecked',
  localTransfer: 'memory',
  liveness: 'reply-pending',
  enquireNs: 1_000_000_000,
  probeNs: 20_000_000_000,
  silenceNs: 220_000_000_000,
  orphans: 'left',
  segments: 'on',
  grantCheck: 'on',
  bulk: 'blast',
  onError: 'go-back-n',
  windowPackets: 4,
  groupUsers: 'checked',
  groupMatch: 'identifier',
  groupNack: 'never',
  groupProbes: 2,
  groupNumbers: 16_000,
  lateReplies: 'discarded',
  groupDead: 'removed',
  replyJitterNs: 0,
  guests: 'behind',
}

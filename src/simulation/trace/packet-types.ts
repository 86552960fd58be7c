import { DATAGRAMS } from '../../scenario/registry/generated/records.ts'

/** The packets of the interkernel protocol. */
export const KERNEL_PACKETS = {
  SEND: 1,
  REPLY: 2,
  REPLY_PENDING: 3,
  NACK: 4,
  GETPID: 5,
  GETPID_REPLY: 6,
  DATA: 10,
  MOVE_ACK: 11,
  MOVE_FROM: 12,
  FORWARD: 13,
  ENQUIRE: 20,
  ALIVE: 21,
  DESTROY: 22,
  DESTROYED: 23,
  GROUP_QUERY: 30,
  GROUP_HERE: 31,
  SUSPEND: 71,
  RESUME: 72,
  QUERY: 73,
  /** A logical host says where it is from now on. */
  HERE: 110,
  /** A machine asks which of the guests that have left it still exist. */
  WHERE: 111,
  /** To a packet of a move: whom it is for is frozen. */
  MOVE_PENDING: 118,
  /** Of another protocol, or relayed; the frame's name gives its type. */
  OTHER: 119,
} as const

/** The number in a packet's header, 1 to 255. Datagrams are one-way packets that the kernel only carries. */
export const PacketType = { ...KERNEL_PACKETS, ...DATAGRAMS } as const
export type PacketTypeName = keyof typeof PacketType
export type DatagramType = keyof typeof DATAGRAMS
export const DATAGRAM_TYPES = Object.keys(DATAGRAMS) as readonly DatagramType[]
/** By the number in the packet; numbers that no packet has are ''. */
export const PACKET_NAMES: readonly string[] = namesByNumber(PacketType)

function namesByNumber(types: Readonly<Record<string, number>>): string[] {
  const names = new Array<string>(Math.max(...Object.values(types)) + 1).fill('')
  for (const [name, type] of Object.entries(types)) names[type] ||= name.replaceAll('_', '-')
  return names
}

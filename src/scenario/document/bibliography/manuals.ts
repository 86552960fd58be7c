/** RFCs, and the documentation of present-day systems. */
import type { Work } from '../document.ts'

export const MANUALS = {
  rfc955: {
    citation:
      'Braden, “Towards a Transport Service for Transaction Processing Applications”, RFC 955, 1985.',
    url: 'https://doi.org/10.17487/RFC0955',
  },
  rfc966: {
    citation:
      'Deering and Cheriton, “Host Groups: A Multicast Extension to the Internet Protocol”, RFC 966, 1985.',
    url: 'https://doi.org/10.17487/RFC0966',
  },
  rfc1034: {
    citation: 'Mockapetris, “Domain Names: Concepts and Facilities”, RFC 1034, 1987.',
    url: 'https://doi.org/10.17487/RFC1034',
  },
  rfc1045: {
    citation: 'Cheriton, “VMTP: Versatile Message Transaction Protocol”, RFC 1045, 1988.',
    url: 'https://doi.org/10.17487/RFC1045',
  },
  rfc1058: {
    citation: 'Hedrick, “Routing Information Protocol”, RFC 1058, 1988.',
    url: 'https://doi.org/10.17487/RFC1058',
  },
  rfc1112: {
    citation: 'Deering, “Host Extensions for IP Multicasting”, RFC 1112, 1989.',
    url: 'https://doi.org/10.17487/RFC1112',
  },
  rfc2018: {
    citation:
      'Mathis, Mahdavi, Floyd and Romanow, “TCP Selective Acknowledgment Options”, RFC 2018, 1996.',
    url: 'https://doi.org/10.17487/RFC2018',
  },
  rfc2131: {
    citation: 'Droms, “Dynamic Host Configuration Protocol”, RFC 2131, 1997.',
    url: 'https://doi.org/10.17487/RFC2131',
  },
  rfc3135: {
    citation:
      'Border and others, “Performance Enhancing Proxies Intended to Mitigate Link-Related Degradations”, RFC 3135, 2001.',
    url: 'https://doi.org/10.17487/RFC3135',
  },
  rfc3550: {
    citation:
      'Schulzrinne, Casner, Frederick and Jacobson, “RTP: A Transport Protocol for Real-Time Applications”, RFC 3550, 2003.',
    url: 'https://doi.org/10.17487/RFC3550',
  },
  rfc3704: {
    citation: 'Baker and Savola, “Ingress Filtering for Multihomed Networks”, RFC 3704, 2004.',
    url: 'https://doi.org/10.17487/RFC3704',
  },
  rfc4120: {
    citation:
      'Neuman, Yu, Hartman and Raeburn, “The Kerberos Network Authentication Service (V5)”, RFC 4120, 2005.',
    url: 'https://doi.org/10.17487/RFC4120',
  },
  rfc5905: {
    citation:
      'Mills, Martin, Burbank and Kasch, “Network Time Protocol Version 4: Protocol and Algorithms Specification”, RFC 5905, 2010.',
    url: 'https://doi.org/10.17487/RFC5905',
  },
  rfc6762: {
    citation: 'Cheshire and Krochmal, “Multicast DNS”, RFC 6762, 2013.',
    url: 'https://doi.org/10.17487/RFC6762',
  },
  rfc7530: {
    citation: 'Haynes and Noveck, “Network File System (NFS) Version 4 Protocol”, RFC 7530, 2015.',
    url: 'https://doi.org/10.17487/RFC7530',
  },
  rfc8166: {
    citation:
      'Lever, Simpson and Talpey, “Remote Direct Memory Access Transport for Remote Procedure Call Version 1”, RFC 8166, 2017.',
    url: 'https://doi.org/10.17487/RFC8166',
  },
  rfc8881: {
    citation:
      'Noveck and Lever, “Network File System (NFS) Version 4 Minor Version 1 Protocol”, RFC 8881, 2020.',
    url: 'https://doi.org/10.17487/RFC8881',
  },
  bazelRemote: {
    citation: 'Bazel documentation, “Remote Execution Overview”.',
    url: 'https://bazel.build/remote/rbe',
  },
  cassandraDynamo: {
    citation: 'Apache Cassandra documentation, “Dynamo”.',
    url: 'https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html',
  },
  etcdTuning: {
    citation: 'etcd documentation, “Tuning”.',
    url: 'https://etcd.io/docs/v3.5/tuning/',
  },
  gitObjects: {
    citation: 'Pro Git, “Git Objects”.',
    url: 'https://git-scm.com/book/en/v2/Git-Internals-Git-Objects',
  },
  goChannels: {
    citation: 'Effective Go, “Channels”.',
    url: 'https://go.dev/doc/effective_go#channels',
  },
  grpcDeadlines: {
    citation: 'gRPC documentation, “Deadlines”.',
    url: 'https://grpc.io/docs/guides/deadlines/',
  },
  icebergCommit: {
    citation: 'Apache Iceberg table specification, “Optimistic Concurrency”.',
    url: 'https://iceberg.apache.org/spec/#optimistic-concurrency',
  },
  kubernetesService: {
    citation: 'Kubernetes documentation, “Service”.',
    url: 'https://kubernetes.io/docs/concepts/services-networking/service/',
  },
  linuxDeadline: {
    citation: 'Linux kernel documentation, “Deadline Task Scheduling”.',
    url: 'https://docs.kernel.org/scheduler/sched-deadline.html',
  },
  linuxFalseSharing: {
    citation: 'Linux kernel documentation, “False Sharing”.',
    url: 'https://docs.kernel.org/kernel-hacking/false-sharing.html',
  },
  linuxFsync: {
    citation: 'Linux manual, “fsync(2)”.',
    url: 'https://man7.org/linux/man-pages/man2/fsync.2.html',
  },
  linuxOffloads: {
    citation: 'Linux kernel documentation, “Segmentation Offloads”.',
    url: 'https://docs.kernel.org/networking/segmentation-offloads.html',
  },
  linuxPipe: {
    citation: 'Linux manual, “pipe(7)”.',
    url: 'https://man7.org/linux/man-pages/man7/pipe.7.html',
  },
  mysqlDoublewrite: {
    citation: 'MySQL 8.4 Reference Manual, “Doublewrite Buffer”.',
    url: 'https://dev.mysql.com/doc/refman/8.4/en/innodb-doublewrite-buffer.html',
  },
  postgresLog: {
    citation: 'PostgreSQL documentation, “Write-Ahead Logging (WAL)”.',
    url: 'https://www.postgresql.org/docs/current/wal-intro.html',
  },
  postgresPrepare: {
    citation: 'PostgreSQL documentation, “PREPARE TRANSACTION”.',
    url: 'https://www.postgresql.org/docs/current/sql-prepare-transaction.html',
  },
  postgresSavepoint: {
    citation: 'PostgreSQL documentation, “SAVEPOINT”.',
    url: 'https://www.postgresql.org/docs/current/sql-savepoint.html',
  },
  sel4: {
    citation: 'seL4 Foundation, “The seL4 Microkernel: An Introduction”.',
    url: 'https://sel4.systems/About/seL4-whitepaper.pdf',
  },
  slurmCancel: {
    citation: 'Slurm documentation, “scancel”.',
    url: 'https://slurm.schedmd.com/scancel.html',
  },
  sqliteCommit: {
    citation: 'SQLite documentation, “Atomic Commit in SQLite”.',
    url: 'https://www.sqlite.org/atomiccommit.html',
  },
  stripeIdempotency: {
    citation: 'Stripe’s blog, “Designing Robust and Predictable APIs with Idempotency”.',
    url: 'https://stripe.com/blog/idempotency',
  },
} satisfies Record<string, Work>

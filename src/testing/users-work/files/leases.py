"""Write-invalidate with leases"""

LEASE = param("lease", [10, 20, 40, 80])


class Home(Node):
    durable = ["value"]

    def init(self):
        self.value = 0
        self.holders = set()
        self.pending = None

    def on_get(self, sender):
        if self.pending is None:
            self.holders.add(sender)
            self.send(sender, "data", value=self.value)

    def on_put(self, sender, value):
        if self.pending is None:
            self.pending = (sender, value)
            self.send(sorted(self.holders), "inval")
            self.set_timer("expire", LEASE + 3)
            self.finish()

    def on_gone(self, sender):
        self.holders.discard(sender)
        self.finish()

    def on_expire(self):
        self.because("stops waiting", "every lease has run out")
        self.holders = set()
        self.finish()

    def finish(self):
        if self.pending and not self.holders:
            writer, self.value = self.pending
            self.pending = None
            self.cancel_timer("expire")
            self.send(writer, "stored")


class Reader(Node):
    count = 2

    def init(self):
        self.copy = None
        self.reads = 0

    def start(self):
        self.set_timer("ask", self.index)

    def on_ask(self):
        self.send(nodes(Home), "get")
        self.set_timer("ask", 12)

    def on_data(self, sender, value):
        self.copy = value
        self.reads += 1
        self.cancel_timer("ask")
        self.set_timer("lease", LEASE)

    def on_lease(self):
        self.copy = None

    def on_inval(self, sender):
        self.copy = None
        self.cancel_timer("lease")
        self.send(sender, "gone")


class Writer(Node):
    def init(self):
        self.done_at = None

    def start(self):
        self.set_timer("write", 8)

    def on_write(self):
        self.send(nodes(Home), "put", value=7)

    def on_stored(self, sender):
        self.done_at = self.now()


@always
def fresh():
    """No reader holds a stale copy"""
    return all(r.copy in (None, h.value) for r in states(Reader) for h in states(Home))


@eventually
def written():
    """The write completes"""
    return all(w.done_at is not None for w in states(Writer))


@metric("ms")
def write_time():
    """Time until the write completes"""
    return states(Writer, crashed=True)[0].done_at


run_for(150)
faults(loss=True, reboot=[Home, Reader])

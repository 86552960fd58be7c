"""Clock synchronization: Cristian's algorithm and NTP

A client asks a server for the time, and assumes that the reply took half of the round trip
(Cristian 1989). NTP also subtracts the time that the server took (Mills 1991).
"""

METHOD = param("method", ["ntp", "cristian", "copy"])
POLLING = param("polling", ["periodic", "once", "never"])
PATHS = {"symmetric": 10, "slow-request": 17, "slow-reply": 3}
OUT = PATHS[param("path", list(PATHS))]
CHECK_ORIGIN = param("origin", True)
DISCARD_SLOW = param("discard", True)
BY_HAND = param("byHand", False)
DRIFT = 0.0001  # 6 ms in a minute
MAX_DELAY = 40


def estimate(method, T1, T2, T3, T4):
    """The round-trip delay, and the offset that the client must add to its clock"""
    if method == "ntp":
        return (T4 - T1) - (T3 - T2), ((T2 - T1) + (T3 - T4)) / 2
    delay = T4 - T1
    travel = delay / 2 if method == "cristian" else 0
    return delay, T3 + travel - T4


class Server(Node):
    def init(self):
        self.waiting = []

    def on_request(self, sender, T1):
        if not self.waiting:
            self.set_timer("ready", 8)  # The server is busy.
        self.waiting.append((sender, T1, self.now()))

    def on_ready(self):
        for client, T1, T2 in self.waiting:
            self.send(client, "reply", T1=T1, T2=T2, T3=self.now())
        self.waiting = []


class Client(Node):
    count = 2
    durable = ["correction"]

    def init(self):
        self.correction = 0
        self.origin = None  # T1 of the unanswered request

    def time(self):
        return self.now() + self.correction

    def start(self):
        if POLLING != "never" and not BY_HAND:
            self.set_timer("poll", 60_000)
        elif not BY_HAND:
            self.because("lets its clock drift", "polling is off")

    @operation(out=range(1, 1000), back=range(1, 1000))
    def synchronize(self, offset=0, out=OUT, back=20 - OUT):
        """Synchronize with S (in ms)"""
        self.correction += offset
        record("paths", self.id)
        latency(out, sender=self.id)
        latency(back, receiver=self.id)
        self.on_poll()

    def on_poll(self):
        self.origin = self.time()
        self.send(nodes(Server), "request", T1=self.origin)
        if POLLING == "periodic" and not BY_HAND:
            self.set_timer("poll", 60_000)
        elif not BY_HAND:
            self.because("asks S only this once", "periodic polling is off")

    def on_reply(self, sender, T1, T2, T3):
        if CHECK_ORIGIN and T1 != self.origin:
            self.because("ignores the reply", "it is not waiting for an answer to that request")
            return self.mark("duplicate or old", tone="loss")
        self.origin = None
        T4 = self.time()
        delay, offset = estimate(METHOD, T1, T2, T3, T4)
        if DISCARD_SLOW and delay > MAX_DELAY:
            self.because("discards the reply",
                         f"a delay of {delay:.0f} ms is too long for an accurate estimate")
            return self.mark("too slow", tone="loss")
        self.because(f"corrects its clock by {round(offset)} ms".replace("-", "−"),
                     f"it assumes that the reply took {abs(T4 + offset - T3):.0f} ms")
        self.correction += offset
        record("set", (self.id, abs(T4 + offset - true_time()), delay, T1, T4, true_time(), offset))

    # An exercise gives the readings of a finished exchange, in any unit. No clock is set.
    @operation
    def ntp(self, T1=12.0, T2=20.0, T3=26.0, T4=24.0):
        """Apply NTP to readings"""
        record("exercises", (self.id, "ntp", [T1, T2, T3, T4], true_time()))

    @operation
    def cristian(self, T1=12.0, server=26.0, T4=24.0):
        """Apply Cristian to readings"""
        record("exercises", (self.id, "cristian", [T1, server, server, T4], true_time()))


@always
def error_bound():
    """A new setting is off by at most half the round-trip delay"""
    for client, error, delay, *_ in history("set"):
        if error > delay / 2:
            return violation(
                f"{client} is set {error:.1f} ms wrong, with a delay of {delay:.1f} ms")
    return True


@always
def accurate_setting():
    """No clock is set more than 20 ms wrong"""
    for client, error, *_ in history("set"):
        if error > MAX_DELAY / 2:
            return violation(f"{client} is set {error:.1f} ms wrong")
    return True


@eventually
def synchronized():
    """Every running clock ends within 20 ms of the true time"""
    for c in states(Client):
        error = abs(c.time() - true_time())
        if error > 20:
            why = "fast-reply" if BY_HAND or c.id in history("paths") else None
            return violation(f"The clock of {c.id} is {error:.1f} ms wrong", why)
    return True


clock(Client, drift=DRIFT)
clock(nodes(Client)[1], drift=-DRIFT)
latency(OUT, sender=Client)
latency(20 - OUT, sender=Server)
faults(loss=True, duplication=True, reordering=True, delay=100)
run_for(2000 if BY_HAND else 295_000)

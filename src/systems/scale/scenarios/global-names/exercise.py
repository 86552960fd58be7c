"""Repair a name cache"""

TTL = 40  # ms for which an address may be given out after it has changed


class Resolver(Node):
    def init(self):
        self.address = None
        self.expires = 0
        self.number = 0
        self.is_wanted = False  # the client is waiting

    def on_lookup(self, sender):
        self.is_wanted = True
        if self.now() < self.expires:
            self.reply()
        else:
            self.number += 1
            self.send(nodes(Server), "query", number=self.number)

    def on_answer(self, sender, number, address):
        self.address = address
        self.expires = self.now() + TTL
        if self.is_wanted:
            self.reply()

    def reply(self):
        self.is_wanted = False
        self.send(nodes(Client), "address", address=self.address)


# Everything below is locked, except the calls of show() and lanes().

LOOKING = param("workload", [280, 2000, 20_000], label="Time of the lookups, ms")  # Check tries all


class Server(Node):
    def init(self):
        self.moves = 0
        self.address = None

    def start(self):
        self.on_move()

    def on_move(self):
        self.moves += 1
        self.address = f"10.0.{self.moves}.{self.random(256)}"
        record("moved", (true_time(), self.address))
        if self.now() < LOOKING + 720:
            self.set_timer("move", 10 + self.random(100))

    def on_query(self, sender, number):
        self.send(sender, "answer", number=number, address=self.address)


class Client(Node):
    """Sits at the resolver, so no fault affects its messages."""

    def init(self):
        self.is_waiting = False
        self.served = 0
        self.asked = 0
        self.hits = 0  # lookups answered at once, after the first address may have expired
        self.misses = 0  # lookups answered after a wait

    def start(self):
        self.set_timer("look", self.random(10))

    def on_look(self):
        if self.now() < LOOKING or self.is_waiting:
            self.is_waiting = True
            self.asked = self.now()
            self.send(nodes(Resolver), "lookup")
            gap = 5 + self.random(70 if self.random(5) == 0 else 8)
            self.set_timer("look", min(max(gap, (self.now() - LOOKING) / 100), 10_000))  # slower in a long outage

    def on_address(self, sender, address):
        record("used", (true_time(), address))
        if self.is_waiting:
            self.is_waiting = False
            self.served += 1
            if self.asked > TTL + 10 and self.now() < self.asked + 0.25:
                self.hits += 1
            if self.now() > self.asked + 0.25:
                self.misses += 1


@always
def staleness_bounded():
    """The client gets only addresses that were valid at most one TTL ago"""
    for time, address in history("used")[-1:]:
        moves = history("moved")
        addresses = [each for when, each in moves]
        if address not in addresses:
            return violation(f"The client gets {address}, which the server never had.")
        for changed, _ in moves[addresses.index(address) + 1 :][:1]:
            # The reply takes 0.1 ms to reach the client.
            if time > changed + TTL + 0.2:
                return violation(f"The client gets {address}, {time - changed:.1f} ms after it changed.")
    return True


@eventually
def answered():
    """The client’s last lookup is answered"""
    return not states(Client)[0].is_waiting


@sometimes
def miss_answered():
    """By 50 ms, a lookup that misses the cache is answered without being repeated"""
    return states(Client)[0].misses > 0 and true_time() <= 50


@sometimes
def cache_helps():
    """By 150 ms the cache saves three queries, and has five hits after 50 ms"""
    client = states(Client)[0]
    return client.hits >= 5 and client.asked <= 150 and client.served >= sent("query") + 3


show(Server, "address")
lanes(Client, Resolver, Server)
latency(0.1, sender=Client)
latency(0.1, receiver=Client)
faults(loss=True, duplication=True, reordering=True, reliable=[Client], late=True)
run_for(LOOKING + 20)

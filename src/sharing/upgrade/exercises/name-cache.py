"""Repair a name cache"""

TTL = 40  # ms for which an answer may be used


class Server(Node):
    def init(self):
        self.address = "old"

    def start(self):
        self.set_timer("move", 20 + self.random(60))

    def on_move(self):
        self.address = "new"
        record("moved", true_time())

    def on_query(self, sender, number):
        self.send(sender, "answer", number=number, address=self.address)


class Resolver(Node):
    def init(self):
        self.address = None
        self.expires = 0
        self.number = 0

    def start(self):
        self.on_lookup()

    def on_lookup(self):
        self.set_timer("lookup", 10)
        if self.now() < self.expires:
            record("used", (true_time(), self.address))
        else:
            self.number += 1
            self.send(nodes(Server), "query", number=self.number)

    def on_answer(self, sender, number, address):
        self.address = address
        self.expires = self.now() + TTL


@always
def staleness_bounded():
    """No address is used more than one TTL after it changed"""
    moved = history("moved")
    stale = [time for time, address in history("used") if address == "old"]
    return not moved or all(time <= moved[0] + TTL for time in stale)


@eventually
def move_noticed():
    """The resolver uses the new address"""
    return any(address == "new" for time, address in history("used"))


faults(loss=True, duplication=True, reordering=True)
run_for(300)

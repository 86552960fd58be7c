"""Echo wave: the sum of a network"""

LINKS = {1: [2, 3], 2: [1, 3, 4], 3: [1, 2], 4: [2]}


class Peer(Node):
    count = 4

    def init(self):
        self.parent = None
        self.waiting = None
        self.total = self.index * 10
        self.result = None

    def start(self):
        if self.index == 1:
            self.join(None)

    def join(self, parent):
        self.parent = parent
        self.waiting = {p for p in nodes(Peer) if p.index in LINKS[self.index] and p != parent}
        self.send(sorted(self.waiting), "wave")
        self.set_timer("patience", 30 if parent is None else 15)
        self.check()

    def on_wave(self, sender):
        if self.waiting is None:
            self.join(sender)
        elif sender in self.waiting:
            self.waiting.discard(sender)
            self.check()

    def on_echo(self, sender, total):
        if self.waiting and sender in self.waiting:
            self.total += total
            self.waiting.discard(sender)
            self.check()

    def on_patience(self):
        self.because("gives up", f"{listed(self.waiting)} did not answer")
        self.waiting = set()
        self.check()

    def check(self):
        if not self.waiting:
            self.cancel_timer("patience")
            if self.parent is None:
                self.result = self.total
                self.mark(f"sum {self.total}")
            else:
                self.send(self.parent, "echo", total=self.total)


@always
def no_double():
    """Nobody is counted twice"""
    return all(p.result is None or p.result <= 100 for p in states(Peer))


@eventually
def complete():
    """P1 learns the whole sum"""
    return states(Peer, crashed=True)[0].result == 100


run_for(120)
faults(loss=True, reboot=[Peer])

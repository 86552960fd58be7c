"""Causal multicast with vector clocks (CBCAST)

A message carries its sender's vector clock. A receiver holds it back until it has delivered all
that the sender had delivered before (Birman, Schiper and Stephenson 1991).
"""

WAIT_FOR_CAUSES = param("causes", True)
SENDER_ORDER = param("fifo", True)
RECHECK = param("recheck", True)
N = param("processes", [3, 4, 5])
BY_HAND = param("byHand", False)
SAVED = param("saved", False)
COPIES = param("copies", False)


class Process(Node):
    count = N
    durable = ["VT", "queue", "delivered"] + ["copies"] * COPIES if SAVED else []

    def init(self):
        self.VT = [0] * N  # messages delivered, by sender
        self.queue = []  # the hold-back queue
        self.delivered = []
        if COPIES:
            self.copies = []  # of its own messages

    @operation("multicast")
    def post(self, text="X"):
        """Multicast a message"""
        # The checks tell messages apart by their texts.
        self.multicast(f"{text} ({self.index}.{self.VT[self.index - 1] + 1})")

    def multicast(self, text):
        self.VT[self.index - 1] += 1
        self.because(f"stamps “{text}” with {self.VT}",
                     "a stamp counts the messages delivered from each process")
        self.send(others(self), "post", text=text, VTm=self.VT)
        if COPIES:
            self.copies.append((text, list(self.VT)))
        record("causes", (text, self.delivered))
        self.deliver(text, "send")

    def deliverable(self, i, VTm):
        is_next = VTm[i] == self.VT[i] + 1
        has_causes = all(VTm[k] <= self.VT[k] for k in range(N) if k != i)
        return (is_next or not SENDER_ORDER) and (has_causes or not WAIT_FOR_CAUSES)

    def on_post(self, sender, text, VTm):
        i = sender.index - 1
        if self.deliverable(i, VTm):
            if BY_HAND and self.queue:
                self.because(f"delivers “{text}”", "it has now arrived, and nothing holds it back")
            self.accept(i, text, VTm)
        else:
            self.because(f"holds back “{text}”, stamped {VTm}", self.obstacle(i, VTm))
            self.queue.append((i, text, VTm))
            self.mark(f"holds {text}", tone="timer")
            record("events", (self.id, "hold", text, self.VT))

    def accept(self, i, text, VTm):
        self.VT[i] = max(self.VT[i], VTm[i])
        self.deliver(text, "deliver")
        # Each delivery may release a message that was held back.
        ready = [m for m in self.queue if self.deliverable(m[0], m[2])]
        if RECHECK and ready:
            self.because(f"delivers “{ready[0][1]}”", "no earlier message holds it back now")
            self.queue.remove(ready[0])
            self.accept(*ready[0])
        elif ready:
            self.because(f"still holds back “{ready[0][1]}”", "this variant never tests it again")

    def obstacle(self, i, VTm):  # Says why a message is not deliverable.
        if SENDER_ORDER and VTm[i] <= self.VT[i]:
            return f"its clock {self.VT} already counts P{i + 1}’s message number {VTm[i]}"
        k = next(k for k in range(N) if VTm[k] > self.VT[k] + (k == i))
        return f"its clock {self.VT} shows that an earlier message from P{k + 1} is missing"

    # CBCAST leaves retransmission to a lower layer, whose part a user can play.
    @operation
    def resend(self):
        """Resend its messages"""
        if COPIES and self.copies:
            self.send(others(self), "copies", copies=self.copies)

    def on_copies(self, sender, copies):
        for text, VTm in copies:
            if text not in self.delivered + [held[1] for held in self.queue]:
                self.on_post(sender, text, VTm)

    # The application is a bulletin board. P1 asks, and P2 replies.
    # Later, P1 and P3 each post once more.
    def start(self):
        if self.index == 1 and not BY_HAND:
            self.set_timer("ask", 1)
        if self.index in (1, 3) and not BY_HAND:
            self.set_timer("write", 30 + self.random(8))

    def on_ask(self):
        self.multicast("question")

    def on_write(self):
        self.multicast("notice" if self.index == 1 else "news")

    def deliver(self, text, kind):
        self.delivered.append(text)
        record("events", (self.id, kind, text, self.VT))
        if text == "question" and self.index == 2:
            self.multicast("reply")


@always
def causal_order():
    """No message is delivered before its causes"""
    posts = {}  # A process that has restarted may post the same text again.
    for text, causes in history("causes"):
        posts.setdefault(text, []).append(causes)
    for p in states(Process):
        missing = set(posts)
        for text in p.delivered:
            for causes in posts.get(text, []):
                if not missing.isdisjoint(causes):
                    cause = next(each for each in causes if each in missing)
                    return violation(f"{p.id} delivers “{text}” before “{cause}”")
            missing.discard(text)
    return True


@eventually
def all_delivered():
    """Every running process delivers every message"""
    delivered = {p.id: set(p.delivered) for p in states(Process)}
    for text, _ in history("causes"):
        for process, texts in delivered.items():
            if text not in texts:
                return violation(f"{process} has not delivered “{text}”")
    return True


latency(3, 5)
faults(reordering=True)
run_for(160)

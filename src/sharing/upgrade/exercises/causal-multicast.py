"""Finish causal multicast"""


class Member(Node):
    name = "P"
    count = 3

    def init(self):
        self.clock = [0, 0, 0]  # posts delivered from each member
        self.held = []  # posts that have arrived too early

    def start(self):
        if self.index == 1:
            self.post("question")
            self.post("hint")

    def post(self, text):
        self.clock[self.index - 1] += 1
        record("delivered", (self.id, text))
        others = [p for p in nodes(Member) if p != self.id]
        self.send(others, "post", text=text, stamp=self.clock)

    def on_post(self, sender, text, stamp):
        # Hold each post back until it may be delivered.
        pass

    def deliver(self, sender, text):
        self.clock[sender.index - 1] += 1
        record("delivered", (self.id, text))
        self.mark(text)
        if self.index == 2 and text == "hint":
            self.post("answer")


ORDER = ["question", "hint", "answer"]


def delivered_at(member):
    return [text for who, text in history("delivered") if who == member]


@always
def causal_order():
    """No post is delivered before its cause"""
    logs = [delivered_at(member) for member in nodes(Member)]
    return all(log == ORDER[: len(log)] for log in logs)


@eventually
def all_delivered():
    """Every member delivers every post"""
    return all(delivered_at(member) == ORDER for member in nodes(Member))


faults(reordering=True)
run_for(100)

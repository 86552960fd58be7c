"""Make RPC at-most-once"""


class Server(Node):
    durable = []

    def init(self):
        pass

    def on_call(self, sender, number, amount):
        self.send(nodes(Account), "execute", client=sender, number=number, amount=amount)

    def on_done(self, sender, client, number, result):
        self.send(sender, "noted", client=client, number=number)
        self.send(client, "reply", number=number, result=result)


# Everything below is locked, except the calls of show() and lanes().

CALLS = param("workload", [3, 40, 550], label="Calls of each client")  # Check tries all


class Client(Node):
    """Makes its calls one after another, and repeats each until it has the reply."""

    count = 2

    def init(self):
        self.number = 0
        self.amount = None  # of the call that is open
        self.attempts = 0

    def start(self):
        self.set_timer("next", self.random(20))

    def on_next(self):
        self.number += 1
        self.amount = 10 + 10 * self.random(3)
        self.attempts = 0
        record("called", (self.id, self.number, self.amount))
        self.on_retry()

    def on_retry(self):
        self.attempts += 1
        self.send(nodes(Server), "call", number=self.number, amount=self.amount)
        self.set_timer("retry", min(max(20, self.now() / 100), 10_000))  # slower in a long outage

    def on_reply(self, sender, number, result):
        if number == self.number and self.amount is not None:
            record("returned", (self.id, number, result, self.attempts))
            self.amount = None
            self.cancel_timer("retry")
            if self.number < CALLS:
                self.set_timer("next", self.random(20))


class Account(Node):
    """Executes deposits, and reports each result until the server has noted it."""

    def init(self):
        self.balance = self.random(1000)
        self.results = {}

    def on_execute(self, sender, client, number, amount):
        self.balance += amount
        record("executed", (client, number, amount))
        record("results", (client, number, self.balance))
        self.results[client, number] = self.balance
        self.set_timer("report", 1 + self.random(20))

    def on_report(self):
        for (client, number), result in self.results.items():
            self.send(nodes(Server), "done", client=client, number=number, result=result)
            self.set_timer("report", 20)

    def on_noted(self, sender, client, number):
        self.results.pop((client, number), None)


@always
def at_most_once():
    """Only calls that were made are executed, and none twice"""
    executed = history("executed")
    for client, number, amount in executed[-1:]:
        if (client, number, amount) not in history("called"):
            return violation(f"{amount} is deposited for call {number} of {client}, which made no such call.")
        if executed.count((client, number, amount)) > 1:
            return violation(f"Call {number} of {client} is executed twice.")
    return True


@always
def right_result():
    """A call returns the result of its own execution"""
    for client, number, result, attempts in history("returned")[-1:]:
        if (client, number, result) not in history("results"):
            return violation(f"Call {number} of {client} returns {result}, which is not its result.")
    return True


@eventually
def all_return():
    """Every call returns"""
    for c in states(Client):
        if c.amount is not None:
            return violation(f"Call {c.number} of {c.id} never returns.")
    return True


@sometimes
def repeated_call():
    """A call that was sent at least three times returns by 300 ms"""
    return any(each[3] >= 3 for each in history("returned")[-1:]) and true_time() <= 300


show(Client, "number", "amount")
show(Account, "balance")
lanes("C1", Server, Account, "C2")
latency(0.1, sender=Account)
latency(0.1, receiver=Account)
faults(loss=True, duplication=True, reordering=True, reboot=[Server], reliable=[Account], late=True)
run_for(max(1000, 80 * CALLS))

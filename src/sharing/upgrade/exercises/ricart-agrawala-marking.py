def inside():
    """The timer shows who is in the critical section, whatever the state is called"""
    return [p.id for p in states(Process) if p.state == "held" or p.time_left("leave") is not None]


@always
def one_inside():
    """At most one process is between entering and leaving"""
    them = inside()
    return len(them) <= 1 or violation(f"{them[0]} and {them[1]} are both in the critical section.")


@sometimes
def entered():
    """A process enters the critical section after an exchange of messages"""
    return sent() > 0 and len(inside()) > 0

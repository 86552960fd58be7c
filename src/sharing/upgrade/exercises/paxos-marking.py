def decisions():
    return [p.decided for p in states(Proposer) if p.decided]


@always
def validity():
    """A decision is X or Y, and follows an exchange of messages"""
    for value in decisions():
        if value not in ("X", "Y"):
            return violation(f"A proposer decides {value}, which neither of them wanted.")
        if sent() == 0:
            return violation(f"A proposer decides {value} without asking anyone.")
    return True


@always
def decision_stands():
    """No proposer changes its decision"""
    for p in states(Proposer):
        before = previous(p.id, p.decided)
        if before and p.decided and before != p.decided:
            return violation(f"{p.id} decided {before}, and now decides {p.decided}.")
    return True


@sometimes
def x_wins():
    """X is decided"""
    return "X" in decisions()


@sometimes
def y_wins():
    """Y is decided"""
    return "Y" in decisions()

P1, P2, P3 = nodes(Process)[:3]
TONES = {"question": "request", "reply": "reply", "notice": "group", "news": "plain"}


def vector(VT):
    return str(VT).replace(" ", "")


def deliveries(p):
    """The latest texts, in the order of their delivery"""
    texts = ["…"] * (len(p.delivered) > 2) + [text.split(" (")[0] for text in p.delivered[-2:]]
    return (f"delivered {', '.join(texts)}", "plain") if BY_HAND and texts else None


show(
    Process,
    bar=deliveries,
    clock=lambda p: vector(p.VT),
    held__back=lambda p: [(f"{text} {vector(VTm)}", "timer") for _, text, VTm in p.queue],
    delivered=lambda p: [(text, TONES.get(text, "group")) for text in p.delivered],
    offered_operations=lambda p: ["multicast"] + (["resend"] if COPIES and p.copies else []),
    durable=["clock", "held__back"] if SAVED else [],
)
crash_words(Process, VT="its vector clock", queue="its hold-back queue")
message("post", lambda text, VTm: f"{text} {vector(VTm)}",
        tone=lambda text, VTm: TONES.get(text, "group"))
message("copies", lambda copies: f"{copies[0][0]} again" if len(copies) == 1
        else f"{len(copies)} messages again", tone="request")
on_stage(Process, vector=lambda p: vector(p.VT) if WAIT_FOR_CAUSES else None,
         durable=["vector"] if SAVED else [])


def process_set(members, column, side):
    return {
        "names": [str(p) for p in members], "at": [[column, p.index] for p in members],
        "shape": "workstation", "width": 90 + 18 * N, "side": side,
        "inside": [{"state": "vector", "label": "clock"},
                   {"state": "held back", "as": "list", "room": 2, "label": "hold-back queue"}],
        "outside": [{"state": "delivered", "as": "list", "room": 4, "label": "delivered",
                     "width": 88}],
    }


stage("graph", history="right", share=0.5, machines=[
    process_set(nodes(Process)[0::2], 0, "left"), process_set(nodes(Process)[1::2], 1, "right")])


def diagram(texts, lanes, readers, length=13.9, gap=1):
    """The readers are those whose arrows are named, and whose order of delivery is written out."""
    events = [e for e in history("events") if e[2] in texts and e[0] in lanes]
    dots, arrows, sends, held, at = [], [], {}, {}, 0

    def arrow(text, receiver, end):
        return {
            "from": sends[text],
            "to": end,
            "tone": TONES.get(text, "group"),
            "label": text if receiver in readers else None,
        }

    for i, (process, kind, text, VT) in enumerate(events):
        at += 2.6 if i > 0 and events[i - 1][0] == process else gap
        if text == "question" and "reply" in sends:
            at += 1.2  # The late question's arrow must pass clear of the sending of the reply.
        dot = {"label": vector(VT) if WAIT_FOR_CAUSES else None, "tone": TONES.get(text, "group")}
        if kind == "send":
            sends[text] = i
        elif kind == "deliver" and (process, text) in held:
            arrows.append({"from": held[process, text], "to": i, "tone": "timer"})
        else:
            arrows.append(arrow(text, process, i))
        if kind == "hold":
            held[process, text], dot = i, {"label": "held", "tone": "timer"}
        dots.append({"id": i, "lane": process, "at": at, **dot})
    arrows += [
        dict(arrow(m["fields"]["text"], m["receiver"], m["receiver"]), message=m)
        for m in messages(without=["copies"])
        if m["state"] != "delivered" and m["fields"]["text"] in sends and m["receiver"] in lanes
    ]
    orders = {
        p: [text for process, kind, text, _ in events if process == p and kind != "hold"]
        for p in readers
    }
    notes = [
        (
            f"{p} delivers: {', then '.join(order)}" if order else "",
            "loss" if order[:1] == ["reply"] else "plain",
        )
        for p, order in orders.items()
    ]
    return {"type": "events", "from": 0, "to": max(at + 1, length), "lanes": lanes,
            "events": dots, "messages": arrows, "notes": notes}


@figure
def vectors():
    """The question and its reply (not to scale)"""
    if BY_HAND:
        texts = [text for text, _ in history("causes")][-4:]
        return {
            **diagram(texts, nodes(Process), nodes(Process)[-1:]),
            "title": "The latest multicasts (not to scale)",
        }
    return diagram(["question", "reply"], [P1, P2, P3], [P3])


@figure
def crossing():
    """Two later posts, between P1 and P3 (not to scale)"""
    return vectors() if BY_HAND else diagram(["notice", "news"], [P1, P3], [P1, P3], 6.6)


def queue_note(p):
    held = ", ".join(f"{text} {vector(VTm)}" for _, text, VTm in p.queue if p.is_running())
    return (f"{p.id}’s hold-back queue: {held or 'empty'}", "timer" if held else "muted")


def state_note(p, drawn):
    """The order in which the reader has delivered, or its clock until it delivers something"""
    order = drawn["notes"][0]
    has_clock = WAIT_FOR_CAUSES and p.is_running()
    return f"{p.id}’s clock: {vector(p.VT)}" if has_clock and not order[0] else order


@figure
def delivery():
    """The question and its reply (not to scale)"""
    drawn, p = vectors(), states(Process, crashed=True)[2]
    state = state_note(p, drawn)
    if has_delivered(P2, "reply") and not has_delivered(P3, "question"):
        # A label on the question's growing arrow would cover the reply's arrow.
        first = drawn["events"][0]
        first["label"] = f"question {first['label'] or ''}".strip()
        drawn["messages"] = [dict(m, label=None) if m["label"] == "question" else m
                             for m in drawn["messages"]]
    has_held = any(event[:2] == (P3, "hold") for event in history("events"))
    return {**drawn, "notes": [state, queue_note(p) if has_held else ""]}


@figure
def consequences():
    """The question, the reply and the notice (not to scale)"""
    drawn = diagram(["question", "reply", "notice"], [P1, P2, P3], [P3], 18, 2)
    for event in drawn["events"]:
        if (event["lane"], event["tone"]) == (P2, TONES["notice"]):
            event["label"] = None  # That clock also counts the news, which is not drawn.
    p = states(Process, crashed=True)[2]
    notes = [queue_note(p), state_note(p, drawn)]
    return vectors() if BY_HAND else {**drawn, "notes": notes}


@metric
def held_back():
    """Messages held back"""
    return sum(1 for event in history("events") if event[1] == "hold")


@metric
def still_held():
    """Messages still held back at the end"""
    return sum(len(p.queue) for p in states(Process))


@metric
def early_deliveries():
    """Messages delivered before a cause"""
    return sum(
        any(cause not in p.delivered[: p.delivered.index(text)] for cause in causes)
        for text, causes in history("causes")
        for p in states(Process)
        if text in p.delivered
    )


@metric
def notice_arrival():
    """P3’s clock when the notice has arrived"""
    for process, kind, text, VT in history("events"):
        if process == P3 and text == "notice":
            return "held back" if kind == "hold" else vector(VT)
    return "not received"


def has_delivered(p, text):  # A restart does not undo that.
    return any(e[0] == p and e[1] != "hold" and e[2] == text for e in history("events"))


def texts_in(fields):
    return [text for text, _ in fields["copies"]] if "copies" in fields else [fields["text"]]


def report(p, text):
    copies = [m for m in messages(without=["copies"]) if m["fields"]["text"] == text]
    copies += [m for m in messages(without=["post"]) if text in texts_in(m["fields"])]
    lacking = [q for q in nodes(Process) if not has_delivered(q, text)]
    holders = [
        q.id
        for q in states(Process, crashed=SAVED)
        if q.id in lacking and any(held[1] == text for held in q.queue)
    ]
    missing = listed(lacking)
    awaited = {m["receiver"] for m in copies if m["state"] == "in transit"} & set(lacking)
    missed = listed(set(lacking) - awaited - set(holders))
    if not lacking:
        p.completes(
            copies[0]["fields"]["VTm"] if BY_HAND else "delivered by all",
            f"Every process {'has delivered' if BY_HAND else 'delivers'} “{text}”",
            text,
            words=f"{vector(copies[0]['fields']['VTm'])}, delivered by all",
        )
    elif missed and COPIES:
        p.reports(f"missed by {missed}", text)
        p.awaits(f"delivery at {missing}", f"“{text}” has not reached {missed}", text)
    elif holders:
        p.reports(f"held back at {listed(holders)}", text)
        p.awaits(
            f"delivery at {missing}",
            f"“{text}” stays in the hold-back queue of {listed(holders)}",
            text,
        )
    elif awaited:
        p.reports(f"on its way to {listed(awaited)}", text)
        p.awaits(f"delivery at {missing}", f"“{text}” has not reached {missing} yet", text)
    else:
        p.fails(f"missed by {missing}", f"“{text}” is never delivered at {missing}", text)


def report_overtaking(p, text, cause):
    if has_delivered(p.id, cause) and cause not in p.delivered:
        headline = f"{p.id} delivers “{text}” after forgetting its cause “{cause}”"
    else:
        p.because(f"delivers “{text}” at once", f"this variant does not wait for “{cause}”")
        headline = f"{p.id} delivers “{text}” before “{cause}”"
    p.completes("delivered too early", headline, text, wrong=True)


@observer(Process, "post", "on_ask", "on_write", "on_post", "on_copies")
def multicasts(p, event):
    for _, kind, text, _ in event.recorded.get("events", []):
        posts = [causes for each, causes in history("causes") if each == text]
        earlier = posts[0] if kind == "hold" else p.delivered[:p.delivered.index(text)]
        missed = [cause for cause in posts[0] if cause not in earlier]
        if kind == "send" and len(posts) > 1 and not event.asked:
            p.because(f"sends “{text}” again", "it does not remember having sent it")
        if kind == "send" and (len(posts) == 1 or BY_HAND or missed):
            p.begins(f"message “{text}”", durable=True, key=text)
        if missed:
            report_overtaking(p, text, missed[0])
        report(p, text)


def report_undelivered(p, fields):
    everywhere = [set(q.delivered) for q in states(Process, crashed=True)]
    for text in texts_in(fields):
        if any(text not in delivered for delivered in everywhere):
            report(p, text)


@observer(Process, "resend")
def resent(p, event):
    if not event.sent:
        return p.fails("no copies", f"{p.id} has kept no message to resend")
    p.completes("resent", f"{p.id} resends its messages")
    report_undelivered(p, event.sent[0]["fields"])


@observer(Process, "lost")
def loss(p, event):
    if "copies" in event.fields:
        return report_undelivered(p, event.fields)
    text = event.fields["text"]
    p.because(f"does not resend “{text}”", "the algorithm assumes that no message is lost")
    report(p, text)


@observer(Process, "crash")
def lost_queue(p, event):
    for _, text, _ in p.queue:
        report(p, text)

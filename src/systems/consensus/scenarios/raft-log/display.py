ROLE_TONES = {"follower": "plain", "candidate": "pending", "leader": "strong"}
TERM_TONES = ["plain", "reply", "request", "timer", "group"]
COLUMNS_MAX = 8


def lesson_figure(draw):
    """These figures read the whole history after each change, which is too slow for the Sandbox."""
    return draw if BY_HAND and SLOW else figure(draw)


def command(value):
    return "read" if value is None else f"x={value}"


def append_label(term, i, entries, prev_term, commit):
    return f"AppendEntries({command(entries[0][1][2])})" if entries else "heartbeat"


def standing(s):
    return (f"{s.role} in term {s.term}", "strong" if s.role == "leader" else "plain")


def commitment(s):
    return f"committed up to index {s.commit_index}" if s.commit_index else "knows of no commit"


def commands(s):
    """Each entry's index and command, which is dark once the server knows that it is committed"""
    return [(f"{i}: {command(entry[1][2])}", "strong" if i <= s.commit_index else "plain")
            for i, entry in enumerate(s.log) if i]


def role_bar(s):
    if s.role == "leader":
        return (f"leader, term {s.term}", "strong")
    return (f"candidate, term {s.term}", "request") if BY_HAND and s.role == "candidate" else None


def request(c):
    if c.time_left("retry") is None:
        return "client"
    return (f"write x={c.todo[0]}" if c.todo[0] else "read x", "request")


on_stage(Client, request=request)
on_stage(Server, standing=standing, commitment=commitment, commands=commands,
         log=lambda s: [cell(entry) for entry in s.log[1:]])
stage("graph", history="right", share=0.6, machines=[
    {"names": ["C*"], "shape": "workstation", "width": 56, "at": [[0, 0], [6, 0]],
     "outside": [{"state": "request", "room": 2}]},
    {"names": ["S*"], "shape": "server", "width": 165, "colour": "standing",
     "at": [[3, 0], [4.9, 1], [1.1, 1], [4.9, 2], [1.1, 2]],
     "inside": [{"state": "standing"}],
     "outside": [{"state": "log", "as": "cells", "room": 4, "width": 264},
                 {"state": "commands", "as": "cells", "room": 4, "width": 264,
                  "while": "commitment"},
                 {"state": "commitment", "width": 264}]},
])
show(Server, "term", "x", log=lambda s: [term for term, c in s.log[1:][-64:]],
     status=lambda s: (s.role, ROLE_TONES[s.role]), bar=role_bar,
     offered_operations=lambda s: ["write"] if s.role == "leader" else [])
show(Client, to__do=lambda c: [command(value) for value in c.todo])
crash_words(Server, role="its role as {}", log="its log", x="its copy of x", term="its term")
crash_words(Client, serial="its request counter")
lanes("C1", Server, "C2")
message("request_vote", lambda term, last: f"RequestVote({term})")
message("vote", lambda term, granted: "YES" if granted else "NO",
        tone=lambda term, granted: "reply" if granted else "loss")
message("request", lambda serial, value: "read x" if value is None else f"write x={value}")
message("reply", lambda serial, x: f"Reply(x={x})", tone="reply")
message("append", append_label, tone="request")
message("appended", lambda term, ok, index: "OK" if ok else "REJECT",
        tone=lambda term, ok, index: "reply" if ok else "loss")


def committed_log():
    """For each index, the entry that was applied first"""
    return [None] + list(dict(sorted(history("applied")[::-1], key=lambda a: a[0])).values())


def leaders():
    return sorted([s for s in states(Server) if s.role == "leader"], key=lambda s: s.term)


def indexes(least=3):
    end = max([least + 1] + [len(s.log) for s in states(Server, crashed=True)])
    # A leader without a majority appends each resent request, and would push the other logs out.
    if BY_HAND:
        end = min(end, len(committed_log()) + 3)
    return range(max(1, end - COLUMNS_MAX), end)


def cell(entry, with_command=False):
    text = f"term {entry[0]}" + (f": {command(entry[1][2])}" if with_command else "")
    return (text, TERM_TONES[entry[0] % 5])


def log_row(s, shown, with_command=False):
    cells = [cell(s.log[i], with_command) if i < len(s.log) else "" for i in shown]
    return {"label": s.id if s.role == "follower" else f"{s.id} {s.role}", "cells": cells}


def slots(rows, shown, title=None):
    leading = ", ".join(f"{s.id} leads term {s.term}" for s in leaders()) or "no leader"
    heading = "Commit by counting copies" if BUG == "old-terms" else "Logs"
    return {"type": "slots", "title": title or f"{heading}: {leading}", "rows": rows,
            "columns": [f"index {i}" for i in shown]}


def logs(with_commands):
    everyone, committed, shown, cells = states(Server, crashed=True), committed_log(), indexes(), []
    for i in range(shown[0], min(len(committed), shown[-1] + 1)):
        entry = committed[i]
        text, tone = cell(entry, with_commands)[0], "strong"
        if not any(s.log[i:i + 1] == [entry] for s in everyone):
            text, tone = f"{text} lost", "loss"
        elif with_commands and entry[1][2] and entry[1] in [e[1] for e in committed[1:i]]:
            text, tone = f"{command(entry[1][2])} again", "pending"
        cells.append((text, tone))
    rows = [log_row(s, shown, with_commands) for s in everyone]
    for s in states(Server) if BY_HAND else []:
        # A server applies an entry to x only when it learns that the entry is committed.
        unapplied = [i - shown[0] for i in shown[:len(cells)]
                     if i > s.commit_index and s.log[i:i + 1] == [committed[i]]]
        if unapplied:
            caption = {"from": unapplied[0], "to": unapplied[-1], "label": "not yet applied"}
            rows[s.index - 1]["captions"] = [caption]
    rows.append({"label": "committed", "cells": cells})
    for s in leaders():
        lacking = [i - shown[0] for i in shown[:len(cells)] if s.log[i:i + 1] != [committed[i]]]
        if lacking and s.term == max(each.term for each in everyone):
            for row in (rows[s.index - 1], rows[-1]):
                row["outlines"] = [{"from": lacking[0], "to": lacking[0], "tone": "loss"}]
    return slots(rows, shown)


@lesson_figure
def entries():
    return logs(True)


@lesson_figure
def terms():
    return logs(False)


@lesson_figure
def ballots():
    """The latest vote on each candidate's log, and the committed entries on the others"""
    shown, rows = indexes(), []
    votes = {m["receiver"]: m for m in messages(last=16, without=["append", "appended"])
             if m["name"] == "vote"}
    committed = committed_log()[shown[0]:shown[-1] + 1]
    for s in states(Server, crashed=True):
        rows.append(log_row(s, shown))
        if votes and committed and s.log[shown[0]:][:len(committed)] == committed:
            rows[-1]["captions"] = [{"from": 0, "to": len(committed) - 1, "label": "committed"}]
        last = max(0, len(s.log) - 1 - shown[0])
        if s.id in votes:
            voter, granted = votes[s.id]["sender"], votes[s.id]["fields"]["granted"]
            label = f"{voter} {'votes for' if granted else 'refuses'} {s.id}"
            rows[-1]["outlines"] = [
                {"from": last, "to": last, "label": f"last term {s.log[-1][0]}"}
            ]
            rows[-1]["captions"] = [
                {"from": last, "to": last, "label": label, "tone": "reply" if granted else "loss"}
            ]
    return slots(rows, shown)


def append_row(append, replies, shown):
    fields = append["fields"]
    oks = [m["fields"]["ok"] for m in replies if m["sent"] == append["ended"]]
    verdict, tone = ("", "pending") if not oks else (" yes", "reply") if oks[0] else (" no", "loss")
    cells = {fields["i"]: cell(entry) for entry in fields["entries"]}
    cells[fields["i"] - 1] = (f"term {fields['prev_term']}?{verdict}", tone)
    name = "lost AppendEntries" if append["state"] == "lost" else "AppendEntries"
    return {"label": name, "cells": [cells.get(i) for i in shown]}


@lesson_figure
def repair():
    """The leader's last AppendEntries to one follower, preferably one that has rejected some"""
    if not leaders():
        return logs(False)
    leader, shown = leaders()[-1], indexes(4)
    recent = [m for m in messages(last=16) if m["fields"].get("term") == leader.term]
    replies = [m for m in recent if m["name"] == "appended"]
    peer = ([m["sender"] for m in replies if not m["fields"]["ok"]] or leader.peers)[0]
    follower = states(Server, crashed=True)[peer.index - 1]
    rows = [append_row(m, replies, shown)
            for m in recent if m["name"] == "append" and m["receiver"] == peer]
    rows = [log_row(leader, shown)] + rows[-4:] + [log_row(follower, shown)]
    stale = [i - shown[0] for i in shown if follower.log[i:i + 1] not in ([], leader.log[i:i + 1])]
    if stale:
        rows[-1]["captions"] = [
            {"from": stale[0], "to": stale[-1], "label": "conflicting entries", "tone": "loss"}
        ]
    elif len(follower.log) > shown[0]:
        rows[-1]["captions"] = [
            {"from": 0, "to": len(follower.log) - 1 - shown[0], "label": "as at the leader"}
        ]
    if not stale:
        return slots(rows, shown, f"{peer} has no conflicting entry")
    if follower.commit_index >= shown[stale[0]]:
        return slots(rows, shown, f"{peer} has committed entries that conflict with {leader.id}’s")
    if BUG in ("no-check", "no-repair"):
        return slots(rows, shown, f"The logs of {leader.id} and {peer} conflict")
    return slots(rows, shown, f"{leader.id} repairs the log of {peer}")


@metric
def answered():
    """Requests answered"""
    return len([op for op in history("ops") if op[1] == "return"])


@metric("ms")
def lastAnswer():
    """Time at which all requests are answered"""
    requests = len(history("asked")) + (0 if BY_HAND else 6)
    return history("ops")[-1][4] if answered() >= requests > 0 else None


@metric
def conflicts():
    """Conflicts between applied entries"""
    return len(set(history("applied"))) - len(dict(history("applied")))


@metric
def repeatedWrites():
    """Writes committed more than once"""
    writes = [c for term, c in dict(history("applied")).values() if c[2]]
    return len({c for c in writes if writes.count(c) > 1})


@metric
def secondTerm():
    """Term that most logs hold at index 2"""
    held = [s.log[2][0] for s in states(Server, crashed=True) if len(s.log) > 2]
    return max(held, key=held.count) if held else None


@metric
def finalLeader():
    """Leader at the end"""
    return str(leaders()[-1].id) if leaders() else "nobody"


@metric
def clientHistory():
    """The clients’ history"""
    return "linearizable" if linearizability() else "not linearizable"


def serving():
    """Whether a majority can still follow some leader"""
    return any(
        sum(connected(leader.id, s.id) and s.term <= leader.term for s in states(Server))
        > Server.count / 2
        for leader in leaders()
    )


@observer(Server, "on_timeout")
def stood(s, event):
    if s.role == "leader":
        return
    # While the workload runs, an election is only a cause of the clients' delays.
    if BY_HAND or not serving() and not any(c.todo for c in states(Client)):
        s.begins("election", shared=True)
    s.awaits("a majority", f"{s.id} wins no majority", "election", (s.id, event.before.role))


@observer(Server, "on_request_vote")
def refused_older_log(s, event):
    is_behind = event.fields["last"] < (s.log[-1][0], len(s.log))
    if BY_HAND and is_behind and not event.sent[0]["fields"]["granted"]:
        s.awaits("a majority", f"{event.sender} wins no majority", "election", "refused")


@observer(Server, "on_vote")
def won(s, event):
    if (event.before.role, s.role) == ("candidate", "leader"):
        headline = f"{s.id} is elected leader of term {s.term}"
        s.completes(f"{s.id} leads term {s.term}", headline, "election")


@observer(Server, "on_append")
def defeated(s, event):
    if (event.before.role, s.role) == ("candidate", "follower"):
        headline = f"{s.id} loses the election to {event.sender}"
        s.completes(f"{event.sender} leads term {s.term}", headline, "election")


@observer(Server, "on_append")
def replaced(s, event):
    first = event.fields["i"]
    deleted = [(i, entry) for i, entry in enumerate(event.before.log[first:], first)
               if s.log[i:i + 1] != [entry]]
    if BY_HAND and deleted:
        s.begins("repair", shared=True)
        headline = f"{s.id} replaces its {describe(*deleted[0])} with the leader’s"
        s.completes("replaced", headline, "repair")
    for _, entry in deleted:
        concerns(entry, (s.id, entry))


@observer(Server, "on_appended")
def entries_committed(s, event):
    if BY_HAND:
        for _, _, entry in event.recorded.get("committed", []):
            concerns(entry, "commit")


def label_of(c):
    return f"write {c.todo[0]}" if c.todo[0] else "read"


def await_reply(c, cause):
    servers = states(Server)
    entrances = [s.id for s in servers if connected(c.id, s.id)]
    near = sum(any(connected(via, s.id) for via in entrances) for s in servers)
    headline = f"{c.id}’s {'write' if c.todo[0] else 'read'} is not answered"
    if near == 0:
        headline += ", because it can reach no server"
    elif near < Server.count / 2:
        headline += f", because it can reach only {near} of the {Server.count} servers"
        headline += ", which is no majority"
    c.awaits("a reply", headline, label_of(c), (cause, headline))


def concerns(entry, cause):
    """Makes the present event a cause of the fate of the request in this entry."""
    client, serial, _ = entry[1]
    for c in states(Client):
        if (c.id, c.serial) == (client, serial) and c.todo:
            await_reply(c, cause)


def is_wrong():
    """Whether the latest reply fits no order of the operations, apart from earlier wrong replies"""
    if linearizability():
        return False
    *earlier, latest = history("ops")
    kept = []
    for op in earlier:
        if linearizable(kept + [op], initial=0):
            kept.append(op)
    return not linearizable(kept + [latest], initial=0)


@observer(Client, "write", "read")
def queued(c, event):
    c.awaits("an earlier request", f"{c.id} is still busy with an earlier request")


@observer(Client, "write", "read", "on_call")
def called(c, event):
    if "ops" in event.recorded:
        c.begins(f"write of x={c.todo[0]}" if c.todo[0] else "read", key=label_of(c))
        await_reply(c, "call")


@observer(Client, "on_retry")
def retried(c, event):
    await_reply(c, "retry")


@observer(Client, "on_reply")
def returned(c, event):
    if "ops" not in event.recorded:
        return
    written, x = event.before.todo[0], event.fields["x"]
    if written:
        headline = f"{c.id}’s write of x={written} is committed"
        c.completes("committed", headline, label_of(event.before))
    elif is_wrong():
        headline = f"{c.id} reads a wrong value, x={x}"
        c.completes(x if history("asked") else f"x={x}", headline, "read", wrong=True)
    else:  # Which value the workload reads is a matter of timing, so two runs do not compare it.
        c.completes(x if history("asked") else "a current value", f"{c.id} reads x={x}", "read")

@always
def received_first():
    """P2 and P3 deliver nothing before a message has reached them"""
    members = {who for who, text in history("delivered") if who.index > 1}
    if previous("members", len(members)) == len(members):
        return True
    return members <= {m["receiver"] for m in messages() if m["state"] == "delivered"}

"""Algorithms that never decide after a mixture of the messages that correct processes send."""


class Pair(list):
    def __init__(self, value):
        super().__init__([value, value])


class Mixing:
    """Never decides after a message whose two values differ."""

    def __init__(self, p, n, f, value):
        self.value = value

    def send(self, round, to):
        return Pair(self.value)

    def receive(self, round, inbox):
        if any(self.is_mixed(it) for it in inbox.values()):
            self.value = None

    def is_mixed(self, message):
        return message[0] != message[1]

    def decide(self):
        return self.value

    @staticmethod
    def rounds(n, f):
        return 1


class Tagged(dict):
    def __init__(self, value):
        super().__init__(value=value)
        self.tag = value


class MixingAttributes(Mixing):
    def send(self, round, to):
        return Tagged(self.value)

    def is_mixed(self, message):
        return message.tag != message["value"]


class Slotted(dict):
    __slots__ = ("tag",)


class MixingSlots(MixingAttributes):
    def send(self, round, to):
        message = Slotted(value=self.value)
        message.tag = self.value
        return message


class AddingAttributes(Mixing):
    """Never decides after a message that is marked for two receivers."""

    def send(self, round, to):
        message = self.pack()
        setattr(message, f"for_{to}", True)
        return message

    def pack(self):
        message = Tagged(1)
        message["round"] = 1
        return message

    def is_mixed(self, message):
        return sum(name.startswith("for_") for name in vars(message)) > 1


class AddingListAttributes(AddingAttributes):
    def pack(self):
        return Pair(1)


class AddingEntries(Mixing):
    def send(self, round, to):
        return {to: self.value}

    def is_mixed(self, message):
        return len(message) > 1

"""Runs a command as a foreground job in a pseudo-terminal, as a shell would.

Usage: in-terminal.py STEPS COMMAND... Each step is an action and the text to wait for after it.
The result is JSON with the output, the exit code, and whether the terminal's mode was restored.
"""

import fcntl
import json
import os
import select
import signal
import struct
import sys
import termios


def resize(rows, columns):
    fcntl.ioctl(master, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))


def read_until(text):
    read = b""
    while text.encode() not in read:
        if not select.select([master], [], [], 60)[0]:
            sys.exit(f"no {text!r} in {read!r}")
        read += os.read(master, 65536)
    return read


os.setsid()
master, slave = os.openpty()
fcntl.ioctl(slave, termios.TIOCSCTTY, 0)
resize(24, 80)
mode = termios.tcgetattr(slave)
job = os.fork()
if job == 0:
    os.setpgid(0, 0)
    signal.signal(signal.SIGTTOU, signal.SIG_IGN)
    os.tcsetpgrp(slave, os.getpid())
    for stream in range(3):
        os.dup2(slave, stream)
    os.execv(sys.argv[2], sys.argv[2:])

output = read_until("q quit")
was_raw = termios.tcgetattr(slave) != mode
restored = True
for action, expected in json.loads(sys.argv[1]):
    if action == "resize":
        resize(12, 50)
    elif action == "fg":
        stopped = os.WIFSTOPPED(os.waitpid(job, os.WUNTRACED)[1])
        restored = stopped and termios.tcgetattr(slave) == mode
        os.kill(job, signal.SIGCONT)
    elif action.startswith("SIG"):
        os.kill(job, signal.Signals[action])
    else:
        os.write(master, action.encode())
    output += read_until(expected)

code = os.waitstatus_to_exitcode(os.waitpid(job, 0)[1])
os.write(slave, b"<end>")
output += read_until("<end>")
restored = was_raw and restored and termios.tcgetattr(slave) == mode
signal.signal(signal.SIGHUP, signal.SIG_IGN)
print(json.dumps({"output": output.decode(), "exit": code, "restored": restored}))

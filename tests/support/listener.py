"""listener.py COMMAND... - runs the command while a socket of this process listens on the loopback port $PORT.

The exit status is that of the command, or 99 if a datagram has arrived.
"""

import os
import select
import socket
import subprocess
import sys

with socket.socket(type=socket.SOCK_DGRAM) as listener:
    listener.bind(("127.0.0.1", 0))
    status = subprocess.run(sys.argv[1:], env={**os.environ, "PORT": str(listener.getsockname()[1])}, check=False).returncode
    sys.exit(99 if select.select([listener], [], [], 0)[0] else status)

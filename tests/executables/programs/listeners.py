"""listeners.py COMMAND... - listens on TCP, UDP and a Unix socket, passes their addresses to the command, and prints which were reached."""
import os
import select
import socket
import subprocess
import sys

tcp, udp, unix = socket.create_server(("127.0.0.1", 0)), socket.socket(type=socket.SOCK_DGRAM), socket.socket(socket.AF_UNIX)
udp.bind(("127.0.0.1", 0))
unix.bind("listener")
unix.listen()
subprocess.run([*sys.argv[1:], str(tcp.getsockname()[1]), str(udp.getsockname()[1]), os.path.abspath("listener")], check=True)
print("reached", len(select.select([tcp, udp, unix], [], [], 0)[0]))
os.unlink("listener")

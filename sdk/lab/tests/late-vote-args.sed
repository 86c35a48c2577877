# Correct: the goroutine that asks for a vote reads the log in a critical section of its own.
s/^\t\tvar reply Packet$/\t\tif request := m.(message); request.kind == vote {\n\t\t\trf.step(func(n *node) { request.index, request.indexTerm = n.last(), n.termAt(n.last()) })\n\t\t\tpacket.Data = request.encode()\n\t\t}\n&/

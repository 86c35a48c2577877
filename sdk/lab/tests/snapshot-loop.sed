# A follower rejects whatever precedes its snapshot, but its rejections ask for the last entry of that snapshot.
s/^\treply := message{kind: appendReply, index: n.commit}.*/\treply := message{kind: appendReply}\n\tif n.base > 0 {\n\t\treply.index = n.base - 1\n\t}/
/^\t\treply.ok = true$/d

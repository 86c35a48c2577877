# Correct: votedFor does not show a candidate's vote for itself, so the driver cannot use this field.
s/^\trf.votedFor, rf.commitIndex = .*/&\n\tif rf.votedFor == rf.me {\n\t\trf.votedFor = -1\n\t}/

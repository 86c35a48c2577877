# Correct: a candidate saves its new term with its old vote, and then its own vote.
s/^\tn.term, n.vote = n.term+1, n.config.ID$/\tn.term++\n\tn.save(n.last() + 1)\n\tn.vote = n.config.ID/

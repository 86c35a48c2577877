s/self.term, self.vote = term, vote/self.term, self.vote = term, 0/

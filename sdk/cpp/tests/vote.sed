/vote_ = saved.vote;/d

module node

go 1.19

require raftsim v0.0.0

replace raftsim => ./raftsim

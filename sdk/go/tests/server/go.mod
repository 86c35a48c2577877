module kv

go 1.25

require raftsim v0.0.0

replace raftsim => ../raftsim

module raftsim

go 1.27.0

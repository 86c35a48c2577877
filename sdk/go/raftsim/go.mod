module raftsim

go 1.19

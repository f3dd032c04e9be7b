module raftkv

go 1.19

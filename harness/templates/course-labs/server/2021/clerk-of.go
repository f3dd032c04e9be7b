package main

func clerkOf(ck interface {
	Get(key string) string
	Put(key string, value string)
	Append(key string, value string)
}) clerk {
	return func(c call) (interface{}, error) {
		switch c.F {
		case "read":
			return numbers(ck.Get(c.Key)), nil
		case "write":
			ck.Put(c.Key, string(c.Value))
		case "delete":
			ck.Put(c.Key, "")
		case "add":
			ck.Append(c.Key, " "+string(c.Value))
		}
		return nil, nil
	}
}

package labrpc

// EndWith returns an end whose calls are made by carry, which gets the name of the method and its encoded arguments, and returns the
// encoded reply, or false if there is none.
func EndWith(carry func(method string, arguments []byte) ([]byte, bool)) *ClientEnd {
	end := &ClientEnd{ch: make(chan reqMsg), done: make(chan struct{})}
	go func() {
		for request := range end.ch {
			go func(request reqMsg) {
				reply, ok := carry(request.svcMeth, request.args)
				request.replyCh <- replyMsg{ok, reply}
			}(request)
		}
	}()
	return end
}

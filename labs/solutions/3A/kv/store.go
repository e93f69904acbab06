package main

// The empty string is a value, so only the second result of the lookup says whether there is one.
func (r *Replicated) perform(operation contract.Operation) any {
	old, exists := r.store[operation.Key]
	switch operation.Type {
	case contract.Get:
		if exists {
			return old
		}
	case contract.Put:
		r.store[operation.Key] = operation.Value
	case contract.Append:
		r.store[operation.Key] = old + operation.Value
		return len(old + operation.Value)
	case contract.CAS:
		if exists != (operation.Expected != nil) || exists && old != *operation.Expected {
			return false
		}
		r.store[operation.Key] = operation.Value
		return true
	case contract.Delete:
		delete(r.store, operation.Key)
		return exists
	}
	return nil
}

#pragma once

// Resolves host names with the system resolver, so /etc/hosts, nsswitch.conf and the name servers apply as for any
// program. Results are not cached, so address changes are noticed.

#include "host/loopback/reactor.h"
#include "host/network.h"
#include "host/trace.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::loopback {

/// Resolves `name` with a blocking call. Returns at least one address, in the order in which to try them (RFC 6724).
/// Errors: `lookup NAME: no such host`, `lookup NAME: Temporary failure in name resolution`.
Result<std::vector<IpAddress>> lookUp(const std::string& name);

/// Resolves names on worker threads. At most `concurrentLookupsMax` lookups run at once. The others wait in order, and
/// are skipped if they are cancelled meanwhile.
class AsyncResolver {
public:
    /// A function that resolves a host name to its IP addresses. It is called on worker threads.
    using LookupFunction = std::function<Result<std::vector<IpAddress>>(const std::string& name)>;
    static constexpr std::size_t concurrentLookupsMax = 64;

    AsyncResolver(Reactor& reactor, Trace& trace, LookupFunction lookUp = loopback::lookUp);
    ~AsyncResolver();
    AsyncResolver(const AsyncResolver&) = delete;
    AsyncResolver& operator=(const AsyncResolver&) = delete;

    /// Starts looking up the host name of `endpoint`. `done` is called from the event loop (the reactor). Trace events
    /// recorded in `done` get the cause that was current when resolve() was called. Destroying the returned handle
    /// cancels the lookup.
    [[nodiscard]] Call resolve(Endpoint endpoint, Network::ResolveCallback done);

private:
    struct LookupRequest;
    /// The queue of finished lookups. It is shared with the worker threads, which may outlive the resolver.
    struct ResultQueue;

    void startWaitingLookups();
    void deliverResults();

    Reactor& m_reactor;
    Trace& m_trace;
    LookupFunction m_lookUp;
    std::shared_ptr<ResultQueue> m_results;
    std::deque<std::shared_ptr<LookupRequest>> m_waiting;
    std::map<std::uint64_t, std::shared_ptr<LookupRequest>> m_running;
    std::uint64_t m_nextId = 1;
    std::uint64_t m_watchId = 0;
    /// Lifetime token that detects whether a callback has destroyed this object.
    std::shared_ptr<char> m_alive = std::make_shared<char>();
};

} // namespace halab::loopback

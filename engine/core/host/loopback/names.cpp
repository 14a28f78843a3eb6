#include "host/loopback/names.h"

#include "host/loopback/socket_calls.h"

#include <algorithm>
#include <arpa/inet.h>
#include <cstring>
#include <mutex>
#include <netdb.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <system_error>
#include <thread>
#include <unistd.h>
#include <utility>

namespace halab::loopback {

namespace {

std::unexpected<Error> lookupError(const std::string& name, const std::string& reason)
{
    return fail(ErrorKind::NotFound, "lookup " + name + ": " + reason);
}

} // namespace

Result<std::vector<IpAddress>> lookUp(const std::string& name)
{
    // The C library treats "127.1" and "0x7f000001" as addresses, but Go treats them as names.
    if (in_addr legacyAddress{}; name.empty() || ::inet_aton(name.c_str(), &legacyAddress) != 0)
        return lookupError(name, "no such host");
    addrinfo hints{};
    hints.ai_family = AF_UNSPEC;
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* first = nullptr;
    const int error = ::getaddrinfo(name.c_str(), nullptr, &hints, &first);
    if (error != 0)
        return lookupError(name, error == EAI_NONAME || error == EAI_NODATA ? "no such host" : ::gai_strerror(error));
    std::vector<IpAddress> found;
    for (const auto* info = first; info; info = info->ai_next) {
        SystemAddress address;
        std::memcpy(&address.storage, info->ai_addr, info->ai_addrlen);
        if (const auto ip = address.value().ip; !std::ranges::contains(found, ip))
            found.push_back(ip);
    }
    ::freeaddrinfo(first);
    if (found.empty())
        return lookupError(name, "no such host");
    return found;
}

struct AsyncResolver::LookupRequest {
    Endpoint endpoint;
    Network::ResolveCallback done; ///< The callback that receives the result. Empty if the lookup was cancelled.
    EventId cause;
};

struct AsyncResolver::ResultQueue {
    using CompletedLookup = std::pair<std::uint64_t, Result<std::vector<IpAddress>>>;

    void add(std::uint64_t id, Result<std::vector<IpAddress>> result)
    {
        const std::scoped_lock lock(m_mutex);
        m_completed.emplace_back(id, std::move(result));
        ::eventfd_write(wakeupFd.get(), 1);
    }

    std::vector<CompletedLookup> takeAll()
    {
        eventfd_t ignored = 0;
        const std::scoped_lock lock(m_mutex);
        ::eventfd_read(wakeupFd.get(), &ignored);
        return std::exchange(m_completed, {});
    }

    Descriptor wakeupFd{::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)};

private:
    std::mutex m_mutex;
    std::vector<CompletedLookup> m_completed;
};

AsyncResolver::AsyncResolver(Reactor& reactor, Trace& trace, LookupFunction lookUp)
    : m_reactor(reactor)
    , m_trace(trace)
    , m_lookUp(std::move(lookUp))
    , m_results(std::make_shared<ResultQueue>())
{
    m_watchId = m_reactor.watch(m_results->wakeupFd.get(), EPOLLIN, [this](std::uint32_t) { deliverResults(); });
}

AsyncResolver::~AsyncResolver() { m_reactor.unwatch(m_watchId); }

Call AsyncResolver::resolve(Endpoint endpoint, Network::ResolveCallback done)
{
    class LookupHandle final : public Pending {
    public:
        explicit LookupHandle(std::shared_ptr<LookupRequest> request)
            : m_request(std::move(request))
        {
        }
        ~LookupHandle() override { m_request->done = nullptr; }

    private:
        std::shared_ptr<LookupRequest> m_request;
    };

    auto request = std::make_shared<LookupRequest>(std::move(endpoint), std::move(done), m_trace.currentCause());
    m_waiting.push_back(request);
    startWaitingLookups();
    return std::make_unique<LookupHandle>(std::move(request));
}

void AsyncResolver::startWaitingLookups()
{
    while (!m_waiting.empty() && m_running.size() < concurrentLookupsMax) {
        auto request = std::move(m_waiting.front());
        m_waiting.pop_front();
        if (!request->done)
            continue;
        const auto id = m_nextId++;
        const auto name = request->endpoint.host;
        m_running[id] = std::move(request);
        try {
            std::thread([id, name, results = m_results, lookUp = m_lookUp] {
                results->add(id, lookUp(name));
            }).detach();
        } catch (const std::system_error& error) { // could not create a thread
            m_results->add(id, lookupError(name, error.code().message()));
        }
    }
}

void AsyncResolver::deliverResults()
{
    const std::weak_ptr<char> alive = m_alive;
    for (auto& [id, result] : m_results->takeAll()) {
        const auto request = std::move(m_running.extract(id).mapped());
        startWaitingLookups();
        const auto done = std::exchange(request->done, nullptr);
        if (!done)
            continue;
        const Trace::Because because(m_trace, request->cause);
        if (!result) {
            done(std::unexpected(result.error()));
        } else {
            std::vector<SocketAddress> addresses;
            for (const auto& ip : *result)
                addresses.push_back({ip, request->endpoint.port});
            done(std::move(addresses));
        }
        if (alive.expired()) // the callback destroyed the host
            return;
    }
}

} // namespace halab::loopback

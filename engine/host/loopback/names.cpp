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

tl::unexpected<Error> lookupError(const std::string& name, const std::string& why)
{
    return fail(ErrorKind::NotFound, "lookup " + name + ": " + why);
}

} // namespace

Result<std::vector<IpAddress>> lookUp(const std::string& name)
{
    // The C library treats "127.1" and "0x7f000001" as addresses, but Go treats them as names.
    if (in_addr odd{}; name.empty() || ::inet_aton(name.c_str(), &odd) != 0)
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
        if (const auto ip = address.value().ip; std::ranges::find(found, ip) == found.end())
            found.push_back(ip);
    }
    ::freeaddrinfo(first);
    if (found.empty())
        return lookupError(name, "no such host");
    return found;
}

struct NameService::Question {
    Endpoint place;
    Network::ResolveCallback done; ///< Empty if the lookup was cancelled.
    EventId cause;
};

struct NameService::Answers {
    using Answer = std::pair<std::uint64_t, Result<std::vector<IpAddress>>>;

    void add(std::uint64_t id, Result<std::vector<IpAddress>> answer)
    {
        const std::scoped_lock lock(m_mutex);
        m_come.emplace_back(id, std::move(answer));
        ::eventfd_write(wake.get(), 1);
    }

    std::vector<Answer> takeAll()
    {
        eventfd_t ignored = 0;
        const std::scoped_lock lock(m_mutex);
        ::eventfd_read(wake.get(), &ignored);
        return std::exchange(m_come, {});
    }

    Descriptor wake{::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)};

private:
    std::mutex m_mutex;
    std::vector<Answer> m_come;
};

NameService::NameService(Reactor& reactor, Trace& trace, LookUp lookUp)
    : m_reactor(reactor)
    , m_trace(trace)
    , m_lookUp(std::move(lookUp))
    , m_answers(std::make_shared<Answers>())
{
    m_watch = m_reactor.watch(m_answers->wake.get(), EPOLLIN, [this](std::uint32_t) { takeAnswers(); });
}

NameService::~NameService() { m_reactor.unwatch(m_watch); }

Call NameService::resolve(Endpoint place, Network::ResolveCallback done)
{
    class Asked final : public Pending {
    public:
        explicit Asked(std::shared_ptr<Question> question)
            : m_question(std::move(question))
        {
        }
        ~Asked() override { m_question->done = nullptr; }

    private:
        std::shared_ptr<Question> m_question;
    };

    auto question = std::make_shared<Question>(std::move(place), std::move(done), m_trace.currentCause());
    m_waiting.push_back(question);
    askNext();
    return std::make_unique<Asked>(std::move(question));
}

void NameService::askNext()
{
    while (!m_waiting.empty() && m_asked.size() < questionsMax) {
        auto question = std::move(m_waiting.front());
        m_waiting.pop_front();
        if (!question->done)
            continue;
        const auto id = m_nextId++;
        const auto name = question->place.host;
        m_asked[id] = std::move(question);
        try {
            std::thread([id, name, answers = m_answers, lookUp = m_lookUp] {
                answers->add(id, lookUp(name));
            }).detach();
        } catch (const std::system_error& error) { // could not create a thread
            m_answers->add(id, lookupError(name, error.code().message()));
        }
    }
}

void NameService::takeAnswers()
{
    const std::weak_ptr<char> alive = m_alive;
    for (auto& [id, answer] : m_answers->takeAll()) {
        const auto question = std::move(m_asked.extract(id).mapped());
        askNext();
        const auto done = std::exchange(question->done, nullptr);
        if (!done)
            continue;
        const Trace::Because because(m_trace, question->cause);
        if (!answer) {
            done(tl::unexpected(answer.error()));
        } else {
            std::vector<SocketAddress> places;
            for (const auto& ip : *answer)
                places.push_back({ip, question->place.port});
            done(std::move(places));
        }
        if (alive.expired()) // the callback destroyed the host
            return;
    }
}

} // namespace halab::loopback

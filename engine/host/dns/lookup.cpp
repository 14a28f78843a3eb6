#include "host/dns/lookup.h"

#include "base/gotext.h"
#include "host/dns/resolv_conf.h"
#include "host/places.h"

#include <memory>
#include <utility>

namespace halab::dns {

namespace {

constexpr char resolvConfPath[] = "/etc/resolv.conf";
constexpr Duration serverTime = std::chrono::seconds{2};

/// Sends one query to one name server over UDP, and retries over TCP if the response is truncated.
class ServerQuestion {
public:
    using Done = std::function<void(const Result<Answer>&)>;

    ServerQuestion(Host& host, SocketAddress server, std::string question, Done done)
        : m_host(host)
        , m_server(server)
        , m_question(std::move(question))
        , m_done(std::move(done))
    {
        m_timeout = host.clock().after(serverTime, [this] { failWith("i/o timeout"); });
        auto socket = host.network().bindDatagrams({server.ip.isV4() ? IpAddress{} : anyV6(), 0},
            [this](SocketAddress from, std::string_view bytes) { heard(from, bytes); });
        if (socket)
            m_socket = std::move(*socket);
        if (!m_socket || !m_socket->send(server, m_question))
            m_timeout = host.clock().after(Duration::zero(), [this] { failWith("network is unreachable"); });
    }

private:
    static IpAddress anyV6() { return *IpAddress::fromBytes(std::string(16, '\0')); }

    void heard(SocketAddress from, std::string_view bytes)
    {
        if (from != m_server || !m_done)
            return;
        const auto answer = readAnswer(bytes, m_question);
        if (!answer) // late or unrelated response; keep waiting
            return;
        if (answer->isCut)
            return askByStream();
        finish(answer);
    }

    void askByStream()
    {
        m_socket.reset();
        m_timeout = m_host.clock().after(serverTime, [this] { failWith("i/o timeout"); });
        m_call = m_host.network().dial(m_server, serverTime, [this](Result<std::unique_ptr<Stream>> stream) {
            if (!stream)
                return finish(tl::unexpected(stream.error()));
            m_stream = std::move(*stream);
            m_stream->listen({.data = [this](std::string_view bytes) { heardPart(bytes); },
                .closed = [this](const std::optional<Error>&) { failWith("unexpected EOF"); }});
            const auto size = m_question.size();
            m_stream->write(std::string{static_cast<char>(size >> 8U), static_cast<char>(size & 0xFFU)} + m_question);
        });
    }

    void heardPart(std::string_view bytes)
    {
        if (!m_done) // already finished
            return;
        m_buffer += bytes;
        if (m_buffer.size() < 2)
            return;
        const std::size_t size =
            static_cast<unsigned char>(m_buffer[0]) << 8U | static_cast<unsigned char>(m_buffer[1]);
        if (m_buffer.size() >= size + 2)
            finish(readAnswer(std::string_view(m_buffer).substr(2, size), m_question));
    }

    void failWith(const char* why) { finish(fail(ErrorKind::Network, "read udp " + m_server.toString() + ": " + why)); }

    void finish(const Result<Answer>& result)
    {
        m_timeout.stop();
        const auto done = std::exchange(m_done, nullptr); // the callback may destroy this object
        // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): the result may be this one's
        const Result<Answer> answer = result;
        if (done)
            done(answer);
    }

    Host& m_host;
    SocketAddress m_server;
    std::string m_question, m_buffer;
    Done m_done;
    Timer m_timeout;
    std::unique_ptr<DatagramSocket> m_socket;
    Call m_call;
    std::unique_ptr<Stream> m_stream;
};

/// Tries each name of the search list, querying one server after another until one gives a definite response.
class ServerLookup final : public Pending {
public:
    ServerLookup(Host& host, const std::string& name, Type type, ResolvConf conf, LookupCallback done)
        : m_host(host)
        , m_name(name)
        , m_type(type)
        , m_conf(std::move(conf))
        , m_names(m_conf.namesFor(name))
        , m_done(std::move(done))
    {
        m_next = host.clock().after(Duration::zero(), [this] { askNext(); });
    }

private:
    void askNext()
    {
        if (m_atName == m_names.size())
            return m_allAnswered ? finish({})
                                 : finish(fail(ErrorKind::Network,
                                       "could not resolve " + goQuote(m_name) +
                                           ": all servers responded with errors to at least one search domain"));
        if (m_atServer == m_conf.servers.size()) {
            m_allAnswered = false;
            return askNextName();
        }
        const auto id = static_cast<std::uint16_t>(m_host.random()());
        auto question = questionFor(id, m_names[m_atName], m_type);
        if (!question) {
            m_allAnswered = false;
            return askNextName();
        }
        m_question = std::make_unique<ServerQuestion>(m_host, m_conf.servers[m_atServer], std::move(*question),
            [this](const Result<Answer>& answer) { heard(answer); });
    }

    void heard(const Result<Answer>& answer)
    {
        if (answer && answer->code == 0)
            return finish(answer->records);
        if (answer && answer->code == noSuchName)
            return askNextName();
        ++m_atServer;
        soon();
    }

    void askNextName()
    {
        ++m_atName;
        m_atServer = 0;
        soon();
    }

    /// Defers the next query, so that the current one is not destroyed inside its own callback.
    void soon()
    {
        m_next = m_host.clock().after(Duration::zero(), [this] { askNext(); });
    }

    void finish(const Result<std::vector<Record>>& result)
    {
        const auto done = std::exchange(m_done, nullptr); // the callback may destroy this object
        done(result);
    }

    Host& m_host;
    std::string m_name;
    Type m_type;
    ResolvConf m_conf;
    std::vector<std::string> m_names;
    std::size_t m_atName = 0, m_atServer = 0;
    /// Every name tried so far got a definite response.
    bool m_allAnswered = true;
    LookupCallback m_done;
    Timer m_next;
    std::unique_ptr<ServerQuestion> m_question;
};

/// Removes a prefix such as "_web._tcp." and the trailing dot.
std::string withoutService(std::string name)
{
    while (name.starts_with('_') && name.find('.') != std::string::npos)
        name.erase(0, name.find('.') + 1);
    if (name.ends_with('.'))
        name.pop_back();
    return name;
}

/// Returns SRV records for the lab hosts with this name.
std::vector<Record> servicesOf(Host& host, const std::string& name)
{
    std::vector<Record> out;
    if (const auto* names = dynamic_cast<const PlaceNames*>(&host.network()))
        for (const Endpoint& place : names->servicesAt(withoutService(name)))
            out.push_back({.type = Type::SRV, .target = place.host + ".", .port = place.port});
    return out;
}

/// Delivers records that are already known through the event loop.
class KnownAnswer final : public Pending {
public:
    KnownAnswer(Host& host, std::vector<Record> records, LookupCallback done)
        : m_timer(host.clock().after(
              Duration::zero(), [records = std::move(records), done = std::move(done)] { done(records); }))
    {
    }

private:
    Timer m_timer;
};

} // namespace

Call lookUp(Host& host, const Endpoint& place, Type type, LookupCallback done)
{
    const bool isAddress = type == Type::A || type == Type::AAAA;
    if (const auto text = host.disk().read(resolvConfPath); text && place.host != "localhost")
        return std::make_unique<ServerLookup>(host, place.host, type, readResolvConf(*text), std::move(done));
    if (!isAddress)
        return std::make_unique<KnownAnswer>(
            host, type == Type::SRV ? servicesOf(host, place.host) : std::vector<Record>{}, std::move(done));
    return host.network().resolve(
        place, [type, done = std::move(done)](const Result<std::vector<SocketAddress>>& found) {
            if (!found)
                return done(tl::unexpected(found.error()));
            std::vector<Record> records;
            for (const SocketAddress& address : *found)
                if (address.ip.isV4() == (type == Type::A))
                    records.push_back({.type = type, .target = address.ip.toString()});
            const auto last = done; // copied, because the call may destroy this lambda
            last(records);
        });
}

} // namespace halab::dns

#include "host/dns/lookup.h"

#include "base/gotext.h"
#include "host/dns/resolv_conf.h"
#include "host/endpoint_directory.h"

#include <memory>
#include <utility>

namespace halab::dns {

namespace {

constexpr char resolvConfPath[] = "/etc/resolv.conf";
constexpr Duration nameServerTimeout = std::chrono::seconds{2};

/// Sends one query to one name server over UDP, and retries over TCP if the response is truncated.
class NameServerQuery {
public:
    using ResponseCallback = std::function<void(const Result<DnsResponse>&)>;

    NameServerQuery(Host& host, SocketAddress server, std::string query, ResponseCallback done)
        : m_host(host)
        , m_server(server)
        , m_query(std::move(query))
        , m_done(std::move(done))
    {
        m_timeout = host.clock().after(nameServerTimeout, [this] { failWith("i/o timeout"); });
        auto socket = host.network().bindDatagrams({server.ip.isV4() ? IpAddress{} : anyV6(), 0},
            [this](SocketAddress from, std::string_view bytes) { onDatagram(from, bytes); });
        if (socket)
            m_socket = std::move(*socket);
        if (!m_socket || !m_socket->send(server, m_query))
            m_timeout = host.clock().after(Duration::zero(), [this] { failWith("network is unreachable"); });
    }

private:
    static IpAddress anyV6() { return *IpAddress::fromBytes(std::string(16, '\0')); }

    void onDatagram(SocketAddress from, std::string_view bytes)
    {
        if (from != m_server || !m_done)
            return;
        const auto response = parseResponse(bytes, m_query);
        if (!response) // late or unrelated response; keep waiting
            return;
        if (response->isTruncated)
            return retryOverTcp();
        finish(response);
    }

    void retryOverTcp()
    {
        m_socket.reset();
        m_timeout = m_host.clock().after(nameServerTimeout, [this] { failWith("i/o timeout"); });
        m_dial = m_host.network().dial(m_server, nameServerTimeout, [this](Result<std::unique_ptr<Stream>> stream) {
            if (!stream)
                return finish(std::unexpected(stream.error()));
            m_stream = std::move(*stream);
            m_stream->listen({.data = [this](std::string_view bytes) { onStreamData(bytes); },
                .closed = [this](const std::optional<Error>&) { failWith("unexpected EOF"); }});
            const auto size = m_query.size();
            m_stream->write(std::string{static_cast<char>(size >> 8U), static_cast<char>(size & 0xFFU)} + m_query);
        });
    }

    void onStreamData(std::string_view bytes)
    {
        if (!m_done) // already finished
            return;
        m_buffer += bytes;
        if (m_buffer.size() < 2)
            return;
        const std::size_t size =
            static_cast<unsigned char>(m_buffer[0]) << 8U | static_cast<unsigned char>(m_buffer[1]);
        if (m_buffer.size() >= size + 2)
            finish(parseResponse(std::string_view(m_buffer).substr(2, size), m_query));
    }

    void failWith(const char* reason)
    {
        finish(fail(ErrorKind::Network, "read udp " + m_server.toString() + ": " + reason));
    }

    void finish(const Result<DnsResponse>& result)
    {
        m_timeout.stop();
        const auto done = std::exchange(m_done, nullptr); // the callback may destroy this object
        // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): the result may be this one's
        const Result<DnsResponse> response = result;
        if (done)
            done(response);
    }

    Host& m_host;
    SocketAddress m_server;
    std::string m_query, m_buffer;
    ResponseCallback m_done;
    Timer m_timeout;
    std::unique_ptr<DatagramSocket> m_socket;
    Call m_dial;
    std::unique_ptr<Stream> m_stream;
};

/// Resolves a name through the name servers in resolv.conf. Tries each name of the search list in turn. For each name,
/// queries the servers in order until a response is either a success or NXDOMAIN.
class NameServerLookup final : public Pending {
public:
    NameServerLookup(Host& host, const std::string& name, DnsRecordType type, ResolvConf conf, LookupCallback done)
        : m_host(host)
        , m_name(name)
        , m_type(type)
        , m_conf(std::move(conf))
        , m_candidateNames(m_conf.candidateNames(name))
        , m_done(std::move(done))
    {
        m_nextQueryTimer = host.clock().after(Duration::zero(), [this] { sendNextQuery(); });
    }

private:
    void sendNextQuery()
    {
        if (m_nameIndex == m_candidateNames.size())
            return m_allAnswered ? finish({})
                                 : finish(fail(ErrorKind::Network,
                                       "could not resolve " + goQuote(m_name) +
                                           ": all servers responded with errors to at least one search domain"));
        if (m_serverIndex == m_conf.servers.size()) {
            m_allAnswered = false;
            return advanceToNextName();
        }
        const auto id = static_cast<std::uint16_t>(m_host.random()());
        auto query = encodeQuery(id, m_candidateNames[m_nameIndex], m_type);
        if (!query) {
            m_allAnswered = false;
            return advanceToNextName();
        }
        m_query = std::make_unique<NameServerQuery>(m_host, m_conf.servers[m_serverIndex], std::move(*query),
            [this](const Result<DnsResponse>& response) { onResponse(response); });
    }

    void onResponse(const Result<DnsResponse>& response)
    {
        if (response && response->responseCode == 0)
            return finish(response->records);
        if (response && response->responseCode == rcodeNxDomain)
            return advanceToNextName();
        ++m_serverIndex;
        scheduleNextQuery();
    }

    void advanceToNextName()
    {
        ++m_nameIndex;
        m_serverIndex = 0;
        scheduleNextQuery();
    }

    /// Defers the next query, so that the current one is not destroyed inside its own callback.
    void scheduleNextQuery()
    {
        m_nextQueryTimer = m_host.clock().after(Duration::zero(), [this] { sendNextQuery(); });
    }

    void finish(const Result<std::vector<DnsRecord>>& result)
    {
        const auto done = std::exchange(m_done, nullptr); // the callback may destroy this object
        done(result);
    }

    Host& m_host;
    std::string m_name;
    DnsRecordType m_type;
    ResolvConf m_conf;
    std::vector<std::string> m_candidateNames;
    std::size_t m_nameIndex = 0, m_serverIndex = 0;
    /// True if every DNS name queried so far got a definite response from a name server.
    bool m_allAnswered = true;
    LookupCallback m_done;
    Timer m_nextQueryTimer;
    std::unique_ptr<NameServerQuery> m_query;
};

/// Removes a prefix such as "_web._tcp." and the trailing dot.
std::string stripServicePrefix(std::string name)
{
    while (name.starts_with('_') && name.contains('.'))
        name.erase(0, name.find('.') + 1);
    if (name.ends_with('.'))
        name.pop_back();
    return name;
}

/// Returns SRV records for the lab hosts with this name.
std::vector<DnsRecord> labSrvRecords(Host& host, const std::string& name)
{
    std::vector<DnsRecord> out;
    if (const auto* directory = dynamic_cast<const EndpointDirectory*>(&host.network()))
        for (const Endpoint& endpoint : directory->servicesAt(stripServicePrefix(name)))
            out.push_back({.type = DnsRecordType::SRV, .target = endpoint.host + ".", .port = endpoint.port});
    return out;
}

/// A lookup whose records are already known. It passes them to the callback asynchronously, from the event loop.
class DeferredLookupResult final : public Pending {
public:
    DeferredLookupResult(Host& host, std::vector<DnsRecord> records, LookupCallback done)
        : m_timer(host.clock().after(
              Duration::zero(), [records = std::move(records), done = std::move(done)] { done(records); }))
    {
    }

private:
    Timer m_timer;
};

} // namespace

Call lookUpRecords(Host& host, const Endpoint& endpoint, DnsRecordType type, LookupCallback done)
{
    const bool isAddress = type == DnsRecordType::A || type == DnsRecordType::AAAA;
    if (const auto text = host.disk().read(resolvConfPath); text && endpoint.host != "localhost")
        return std::make_unique<NameServerLookup>(host, endpoint.host, type, parseResolvConf(*text), std::move(done));
    if (!isAddress)
        return std::make_unique<DeferredLookupResult>(host,
            type == DnsRecordType::SRV ? labSrvRecords(host, endpoint.host) : std::vector<DnsRecord>{},
            std::move(done));
    return host.network().resolve(
        endpoint, [type, done = std::move(done)](const Result<std::vector<SocketAddress>>& found) {
            if (!found)
                return done(std::unexpected(found.error()));
            std::vector<DnsRecord> records;
            for (const SocketAddress& address : *found)
                if (address.ip.isV4() == (type == DnsRecordType::A))
                    records.push_back({.type = type, .target = address.ip.toString()});
            const auto callback = done; // copied, because the call may destroy this lambda
            callback(records);
        });
}

} // namespace halab::dns

#include "host/loopback/network.h"

#include "host/clock_ahead.h"
#include "host/loopback/connection.h"
#include "host/loopback/dial.h"
#include "host/loopback/names.h"
#include "host/loopback/socket_calls.h"

#include <sys/un.h>

#include <cerrno>

namespace halab::loopback {

namespace {

class SocketDialCall final : public Pending {
public:
    explicit SocketDialCall(std::shared_ptr<SocketDial> dial) : m_dial(std::move(dial)) {}
    ~SocketDialCall() override { m_dial->cancel(); }

private:
    std::shared_ptr<SocketDial> m_dial;
};

/// An answer that is known already, but comes later.
class SocketLookup final : public Pending {
public:
    explicit SocketLookup(std::shared_ptr<Network::ResolveCallback> done, Call question = {})
        : m_done(std::move(done))
        , m_question(std::move(question))
    {
    }
    ~SocketLookup() override { *m_done = nullptr; }

private:
    std::shared_ptr<Network::ResolveCallback> m_done;
    Call m_question; ///< that is still being asked
};

} // namespace

std::unexpected<Error> listenError(SocketAddress wanted, std::string_view network, int error)
{
    const auto shown = wanted.ip.isUnspecified() ? ":" + std::to_string(wanted.port) : wanted.toString();
    return fail(ErrorKind::Network, "listen " + std::string(network) + " " + shown + ": bind: " + errnoText(error));
}

Result<SocketAddress> localFor(const Place& place, SocketAddress wanted, std::string_view network)
{
    if (place.isMachine)
        return wanted;
    if (wanted.ip.isUnspecified())
        return SocketAddress{place.own, wanted.port};
    // Nothing of a lab listens where others than this machine could reach it.
    if (wanted.ip != place.own && wanted.ip != IpAddress::v4(127, 0, 0, 1))
        return listenError(wanted, network, EADDRNOTAVAIL);
    return wanted;
}

Call SocketNetwork::dial(SocketAddress to, Duration timeout, DialCallback done)
{
    auto dial = std::make_shared<SocketDial>(*m_fabric, m_place, to, std::move(done));
    dial->begin(timeout);
    return std::make_unique<SocketDialCall>(std::move(dial));
}

Call SocketNetwork::resolve(Endpoint place, ResolveCallback done)
{
    const bool isAddress = IpAddress::parse(place.host).has_value();
    auto shared = std::make_shared<ResolveCallback>(std::move(done));
    // A lab that may reach everything knows its own names first.
    if (m_place.names && !isAddress && (m_place.isMachine || !m_fabric->lookup(m_place, place))) {
        auto inner = m_place.names->resolve(std::move(place), [this, shared](const Result<std::vector<SocketAddress>>& found) {
            m_place.gate->pass([this, shared, found, cause = m_fabric->trace().currentCause()] {
                const auto callback = std::exchange(*shared, nullptr);
                if (!callback)
                    return;
                const Trace::Because because(m_fabric->trace(), cause);
                callback(found);
            });
        });
        return std::make_unique<SocketLookup>(std::move(shared), std::move(inner));
    }
    m_fabric->timeline().soon([this, shared, place = std::move(place), cause = m_fabric->trace().currentCause()] {
        m_place.gate->pass([this, shared, place, cause] {
            const auto callback = std::exchange(*shared, nullptr);
            if (!callback)
                return;
            const Trace::Because because(m_fabric->trace(), cause);
            callback(m_fabric->lookup(m_place, place));
        });
    });
    return std::make_unique<SocketLookup>(std::move(shared));
}

Result<std::unique_ptr<Stream>> SocketNetwork::connectPath(const std::string& path)
{
    const auto refused = [&path](std::string_view why) {
        return fail(ErrorKind::Network, "dial unix " + path + ": connect: " + std::string(why));
    };
    if (!m_place.isMachine && m_fabric->border.reach() != Reach::All)
        return refused("this lab may only reach its own nodes");
    sockaddr_un address{};
    if (path.empty() || path.size() >= sizeof address.sun_path)
        return refused(errnoText(EINVAL));
    address.sun_family = AF_UNIX;
    path.copy(address.sun_path, path.size());
    Descriptor fd(::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    if (!fd || ::connect(fd.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
        return refused(errnoText(errno));
    return m_fabric->connect(m_place, std::move(fd), {}, {})->stream();
}

bool SocketNetwork::answersPagesOf(std::string_view place) const
{
    if (m_place.isMachine || m_fabric->isOpenToPages)
        return true;
    if (const auto address = IpAddress::parse(place))
        return isThisMachine(*address);
    // A name with a dot may be somebody's site, whatever a lab calls its nodes.
    return isThisMachine(place) || (place.find('.') == std::string_view::npos && m_fabric->hasNode(place));
}

} // namespace halab::loopback

namespace halab {

ClockOffset clockAhead(const Network& network, const SocketAddress& peer)
{
    // A simulated world has no outside.
    const auto* sockets = dynamic_cast<const loopback::SocketNetwork*>(&network);
    return sockets ? sockets->clockAhead(peer) : ClockOffset{};
}

} // namespace halab

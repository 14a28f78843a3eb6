#include "host/dialer.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab {

namespace {

// The values of Go's net.Dialer.
constexpr Duration fallbackFamilyDelay = std::chrono::milliseconds{300};
/// The minimum connect timeout for each of a host's IP addresses. The timeout is shorter only if less time remains
/// until the overall deadline.
constexpr Duration minAddressTimeout = std::chrono::seconds{2};

class PendingEndpointDial final : public Pending {
public:
    PendingEndpointDial(Host& host, Endpoint endpoint, Duration timeout, Network::DialCallback done)
        : m_host(host)
        , m_deadline(host.clock().elapsed() + timeout)
        , m_done(std::move(done))
    {
        m_lookup = host.network().resolve(
            std::move(endpoint), [this](const Result<std::vector<SocketAddress>>& found) { onResolved(found); });
    }

private:
    /// The state of dialling the addresses of one IP family in sequence.
    struct FamilyAttempt {
        /// The addresses that have not been dialled yet, in reverse order: the last element is dialled next.
        std::vector<SocketAddress> remaining;
        Call call;
        std::optional<Error> error; ///< The error of the first address in this IP family that failed to connect.
        bool isDialling = false;
    };

    void onResolved(const Result<std::vector<SocketAddress>>& found)
    {
        if (!found) {
            auto error = found.error();
            error.message = "dial tcp: " + error.message;
            return finish(std::unexpected(std::move(error)));
        }
        for (auto address = found->rbegin(); address != found->rend(); ++address)
            (address->ip.isV4() == found->front().ip.isV4() ? m_primary : m_fallback).remaining.push_back(*address);
        if (!m_fallback.remaining.empty())
            m_fallbackTimer = m_host.clock().after(fallbackFamilyDelay, [this] { dialNext(m_fallback); });
        dialNext(m_primary);
    }

    void dialNext(FamilyAttempt& family)
    {
        const auto to = family.remaining.back();
        const auto timeLeft = std::max(m_deadline - m_host.clock().elapsed(), Duration::zero());
        const auto attemptTimeout =
            std::max(timeLeft / static_cast<int>(family.remaining.size()), std::min(timeLeft, minAddressTimeout));
        family.remaining.pop_back();
        family.isDialling = true;
        family.call = m_host.network().dial(to, attemptTimeout,
            [this, &family](Result<std::unique_ptr<Stream>> stream) { onDialFinished(family, std::move(stream)); });
    }

    void onDialFinished(FamilyAttempt& family, Result<std::unique_ptr<Stream>> stream)
    {
        if (stream)
            return finish(std::move(stream));
        family.isDialling = false;
        if (!family.error)
            family.error = stream.error();
        if (!family.remaining.empty())
            return dialNext(family);
        if (m_fallbackTimer.isRunning()) {
            m_fallbackTimer.stop();
            return dialNext(m_fallback);
        }
        if (!m_primary.isDialling && !m_fallback.isDialling)
            finish(std::unexpected(*m_primary.error));
    }

    void finish(Result<std::unique_ptr<Stream>> result)
    {
        m_fallbackTimer.stop();
        m_primary.call.reset();
        m_fallback.call.reset();
        const auto done = std::exchange(m_done, nullptr); // the callback may destroy this object
        done(std::move(result));
    }

    Host& m_host;
    Duration m_deadline;
    Network::DialCallback m_done;
    Call m_lookup;
    FamilyAttempt m_primary, m_fallback;
    Timer m_fallbackTimer;
};

} // namespace

Call dialEndpoint(Host& host, Endpoint endpoint, Duration timeout, Network::DialCallback done)
{
    return std::make_unique<PendingEndpointDial>(host, std::move(endpoint), timeout, std::move(done));
}

} // namespace halab

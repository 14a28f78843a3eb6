#include "host/dialer.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab {

namespace {

// The values of Go's net.Dialer.
constexpr Duration otherFamilyAfter = std::chrono::milliseconds{300};
/// Minimum timeout per address, if that much time remains.
constexpr Duration addressTimeMin = std::chrono::seconds{2};

class PlaceDial final : public Pending {
public:
    PlaceDial(Host& host, Endpoint place, Duration timeout, Network::DialCallback done)
        : m_host(host)
        , m_deadline(host.clock().elapsed() + timeout)
        , m_done(std::move(done))
    {
        m_lookup = host.network().resolve(
            std::move(place), [this](const Result<std::vector<SocketAddress>>& found) { resolved(found); });
    }

private:
    /// The state of dialling the addresses of one IP family in sequence.
    struct Family {
        std::vector<SocketAddress> left; ///< Untried addresses in reverse order.
        Call call;
        std::optional<Error> error; ///< The first failure.
        bool isUnderWay = false;
    };

    void resolved(const Result<std::vector<SocketAddress>>& found)
    {
        if (!found) {
            auto error = found.error();
            error.message = "dial tcp: " + error.message;
            return finish(tl::unexpected(std::move(error)));
        }
        for (auto address = found->rbegin(); address != found->rend(); ++address)
            (address->ip.isV4() == found->front().ip.isV4() ? m_first : m_other).left.push_back(*address);
        if (!m_other.left.empty())
            m_otherStarts = m_host.clock().after(otherFamilyAfter, [this] { next(m_other); });
        next(m_first);
    }

    void next(Family& family)
    {
        const auto to = family.left.back();
        const auto time = std::max(m_deadline - m_host.clock().elapsed(), Duration::zero());
        const auto share = std::max(time / static_cast<int>(family.left.size()), std::min(time, addressTimeMin));
        family.left.pop_back();
        family.isUnderWay = true;
        family.call = m_host.network().dial(
            to, share, [this, &family](Result<std::unique_ptr<Stream>> stream) { dialled(family, std::move(stream)); });
    }

    void dialled(Family& family, Result<std::unique_ptr<Stream>> stream)
    {
        if (stream)
            return finish(std::move(stream));
        family.isUnderWay = false;
        if (!family.error)
            family.error = stream.error();
        if (!family.left.empty())
            return next(family);
        if (m_otherStarts.isRunning()) {
            m_otherStarts.stop();
            return next(m_other);
        }
        if (!m_first.isUnderWay && !m_other.isUnderWay)
            finish(tl::unexpected(*m_first.error));
    }

    void finish(Result<std::unique_ptr<Stream>> result)
    {
        m_otherStarts.stop();
        m_first.call.reset();
        m_other.call.reset();
        const auto done = std::exchange(m_done, nullptr); // the callback may destroy this object
        done(std::move(result));
    }

    Host& m_host;
    Duration m_deadline;
    Network::DialCallback m_done;
    Call m_lookup;
    Family m_first, m_other;
    Timer m_otherStarts;
};

} // namespace

Call dialPlace(Host& host, Endpoint place, Duration timeout, Network::DialCallback done)
{
    return std::make_unique<PlaceDial>(host, std::move(place), timeout, std::move(done));
}

} // namespace halab

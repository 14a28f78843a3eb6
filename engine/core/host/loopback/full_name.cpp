#include "host/full_name.h"

#include "host/loopback/names.h"
#include "host/loopback/socket_calls.h"

#include <array>
#include <chrono>
#include <future>
#include <memory>
#include <netdb.h>
#include <system_error>
#include <thread>
#include <unistd.h>

namespace halab {

namespace loopback {

namespace {

constexpr std::chrono::seconds fqdnLookupTimeout{2};

/// Returns the name of `ip`, or an empty string if it has none.
std::string reverseLookUp(const IpAddress& ip)
{
    SystemAddress address(SocketAddress{ip, 0});
    std::array<char, NI_MAXHOST> name{};
    if (::getnameinfo(address.get(), address.size, name.data(), name.size(), nullptr, 0, NI_NAMEREQD) != 0)
        return {};
    std::string text = name.data();
    if (text.contains('.') && text.back() != '.')
        text += '.';
    return text;
}

std::string lookUpFqdn(const std::string& host)
{
    if (const auto addresses = lookUp(host))
        for (const IpAddress& ip : *addresses)
            if (auto name = reverseLookUp(ip); !name.empty())
                return name;
    return host;
}

} // namespace

} // namespace loopback

std::string machineFqdn()
{
    std::array<char, 256> text{};
    std::string host = "localhost";
    if (::gethostname(text.data(), text.size() - 1) == 0 && text.front() != '\0')
        host = text.data();
    // An unresponsive name server must not block startup.
    const auto promise = std::make_shared<std::promise<std::string>>();
    auto name = promise->get_future();
    try {
        std::thread([promise, host] { promise->set_value(loopback::lookUpFqdn(host)); }).detach();
    } catch (const std::system_error&) {
        return host;
    }
    return name.wait_for(loopback::fqdnLookupTimeout) == std::future_status::ready ? name.get() : host;
}

} // namespace halab

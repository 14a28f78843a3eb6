#include "observe/observation.h"

#include "base/i18n.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <functional>

namespace halab::observe {

const ServerResponse* ObservedServer::findResponse(std::string_view path) const
{
    const auto found = responses.find(std::string(path));
    return found == responses.end() ? nullptr : &found->second;
}

json::Value ObservedServer::responseJson(std::string_view path) const
{
    const ServerResponse* response = findResponse(path);
    auto value = response != nullptr && response->isSuccess() ? json::parse(response->body) : Result<json::Value>();
    if (!value)
        return {};
    if (path.starts_with("/api/v1/"))
        return (*value)["data"];
    return std::move(*value);
}

std::string ObservedServer::describeReadFailure(std::string_view path) const
{
    const ServerResponse* response = findResponse(path);
    const auto endpoint = path.substr(0, path.find('?'));
    if (response == nullptr)
        return formatText(I18n::tr("%1 was not asked"), {endpoint});
    if (!response->error.empty())
        return std::string(endpoint) + ": " + response->error;
    return response->isSuccess()
        ? formatText(I18n::tr("the answer of %1 has an unknown form"), {endpoint})
        : formatText(I18n::tr("%1 answers with status %2"), {endpoint, std::to_string(response->status)});
}

const ObservedServer* ClusterObservation::server(std::string_view name) const
{
    const auto found = std::ranges::find(servers, name, &ObservedServer::name);
    return found == servers.end() ? nullptr : &*found;
}

void assignServerNames(std::vector<ObservedServer>& servers)
{
    using NameFormatter = std::function<std::string(const ServerAddress&)>;
    // Loopback names always include the port, because all forwarded servers share 127.0.0.1, including those added
    // later.
    const std::array<NameFormatter, 4> formatters{[](const ServerAddress& address) {
                                                      return lint::isLoopback(address.host()) ? address.url.authority()
                                                                                              : address.host();
                                                  },
        [](const ServerAddress& address) { return address.url.authority(); },
        [](const ServerAddress& address) { return address.url.authority() + address.url.path; }, &ServerAddress::text};
    for (ObservedServer& server : servers)
        for (const NameFormatter& formatName : formatters) {
            server.name = formatName(server.address);
            const auto hasSameName = [&](const ObservedServer& other) {
                return formatName(other.address) == server.name;
            };
            if (std::ranges::count_if(servers, hasSameName) == 1)
                break;
        }
}

} // namespace halab::observe

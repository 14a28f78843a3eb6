#include "running/observation.h"

#include "base/words.h"
#include "check/server_facts.h"

#include <algorithm>
#include <array>
#include <functional>

namespace halab::running {

const Answer* SeenServer::answer(std::string_view path) const
{
    const auto found = answers.find(std::string(path));
    return found == answers.end() ? nullptr : &found->second;
}

json::Value SeenServer::value(std::string_view path) const
{
    const Answer* given = answer(path);
    auto value = given != nullptr && given->isGood() ? json::parse(given->body) : Result<json::Value>();
    if (!value)
        return {};
    if (path.starts_with("/api/v1/"))
        return (*value)["data"];
    return std::move(*value);
}

std::string SeenServer::whyUnread(std::string_view path) const
{
    const Answer* given = answer(path);
    const auto page = path.substr(0, path.find('?'));
    if (given == nullptr)
        return filled(Words::tr("%1 was not asked"), {page});
    if (!given->trouble.empty())
        return std::string(page) + ": " + given->trouble;
    return given->isGood() ? filled(Words::tr("the answer of %1 has an unknown form"), {page})
                           : filled(Words::tr("%1 answers with status %2"), {page, std::to_string(given->status)});
}

const SeenServer* Observation::server(std::string_view name) const
{
    const auto found = std::ranges::find(servers, name, &SeenServer::name);
    return found == servers.end() ? nullptr : &*found;
}

void nameServers(std::vector<SeenServer>& servers)
{
    using Form = std::function<std::string(const Address&)>;
    // Loopback names always include the port, because all forwarded servers share 127.0.0.1, including those added
    // later.
    const std::array<Form, 4> forms{
        [](const Address& one) { return deploy::lint::isLoopback(one.host()) ? one.url.authority() : one.host(); },
        [](const Address& one) { return one.url.authority(); },
        [](const Address& one) { return one.url.authority() + one.url.path; }, &Address::text};
    for (SeenServer& server : servers)
        for (const Form& form : forms) {
            server.name = form(server.address);
            const auto hasIt = [&](const SeenServer& other) { return form(other.address) == server.name; };
            if (std::ranges::count_if(servers, hasIt) == 1)
                break;
        }
}

} // namespace halab::running

// Implements the helpers in writers.h that several export targets share.

#include "base/url.h"
#include "check/server_facts.h"
#include "export/reasons.h"
#include "export/writers.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace shared_detail {

constexpr std::string_view receiverScript = R"(#!/bin/sh
# Stands in for your pager during tests: prints every notification.
cat >&2
echo >&2
printf 'Content-Type: text/plain\r\n\r\nok\n'
)";

std::string kindWord(const Fleet& fleet) { return fleet.kind == Kind::Prometheus ? "prometheus" : "alertmanager"; }

} // namespace shared_detail

void addNew(Export& out, std::string path, std::string_view text, bool isScript)
{
    out.files.push_back({.path = std::move(path), .lines = explained(text), .isNew = true, .isScript = isScript});
}

std::string configurationOf(const Fleet& fleet, std::size_t member)
{
    return fleet.areFilesShared() ? "conf" : "conf/" + fleet.members[member].name;
}

void addConfiguration(const Plan& plan, Export& out)
{
    for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
        for (std::size_t i = 0; i < fleet->files.size(); ++i)
            for (WrittenFile file : fleet->files[i]) {
                file.path = configurationOf(*fleet, i) + "/" + file.path;
                if (out.file(file.path) == nullptr)
                    out.files.push_back(std::move(file));
            }
}

void addReceiver(const Plan& plan, Export& out)
{
    if (namesReceiver(plan))
        addNew(out, "webhook/cgi-bin/index.cgi", shared_detail::receiverScript, true);
}

std::uint16_t localPort(const Plan& plan, const Fleet& fleet, std::size_t member)
{
    // The first server keeps its published port, and the others get the following ports.
    const auto firstOf = [](const Fleet& one) -> std::size_t {
        const Server* server = one.empty() ? nullptr : one.members.front().server;
        for (const Published& port : server != nullptr ? server->published : std::vector<Published>{})
            if (port.port == webPort(one.kind) && port.outside != 0)
                return port.outside;
        return webPort(one.kind);
    };
    std::size_t first = firstOf(fleet);
    if (const std::size_t end = firstOf(plan.prometheus) + plan.prometheus.size();
        fleet.kind == Kind::Alertmanager && first < end && first + fleet.size() > firstOf(plan.prometheus))
        first = end;
    return static_cast<std::uint16_t>(first + member);
}

std::string webPath(const Fleet& fleet)
{
    const Server* server = fleet.empty() ? nullptr : fleet.members.front().server;
    const Text* url = server != nullptr ? server->flag("web.external-url") : nullptr;
    const auto host = url != nullptr ? url->value.find("://") : std::string::npos;
    const auto path = host != std::string::npos ? url->value.find('/', host + 3) : std::string::npos;
    return path == std::string::npos || path + 1 == url->value.size() ? "" : url->value.substr(path);
}

std::string servedPath(const Fleet& fleet)
{
    std::string out = fleet.argument("web.route-prefix", webPath(fleet));
    while (out.ends_with('/'))
        out.pop_back();
    return out.empty() || out.starts_with('/') ? out : "/" + out;
}

std::string retentionTime(const Fleet& fleet)
{
    const bool hasSize = !fleet.argument("storage.tsdb.retention.size", "").empty();
    return fleet.argument("storage.tsdb.retention.time", hasSize ? "0" : "15d");
}

std::string ownUrl(const Fleet& fleet, std::size_t member)
{
    const Server* server = fleet.members[member].server;
    const Text* text = server != nullptr ? server->flag("web.external-url") : nullptr;
    const auto url = text != nullptr && text->known ? parseUrl(text->value) : fail(ErrorKind::NotFound, {});
    const auto isWhereItListens = [&](const std::string& host) {
        return host.empty() || lint::isLoopback(host) || lint::isAddress(host) || host == server->name ||
            host == server->machine || std::ranges::find(server->names, host) != server->names.end();
    };
    return !url || isWhereItListens(url->host) ? "" : text->value;
}

std::string commonUrl(const Fleet& fleet)
{
    std::string first = fleet.empty() ? "" : ownUrl(fleet, 0);
    for (std::size_t i = 1; i < fleet.size(); ++i)
        if (fleet.members[i].server != nullptr && ownUrl(fleet, i) != first)
            return {};
    return first;
}

void tellOwnUrls(const Plan& plan, Export& out)
{
    for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
        for (std::size_t i = 0; commonUrl(*fleet).empty() && i < fleet->size(); ++i)
            if (const std::string url = ownUrl(*fleet, i); !url.empty())
                out.leftOut.push_back("`--web.external-url=" + url + "` of " + fleet->members[i].name +
                    ": all servers of a kind use the same flags. Add it by hand.");
}

std::string otherArguments(const Fleet& fleet, std::string_view line, std::string (*quote)(std::string_view))
{
    static constexpr std::array<std::string_view, 3> own{
        "--storage.tsdb.retention.time=", "--storage.tsdb.retention.size=", "--enable-feature=expand"};
    std::string out;
    for (const std::string& argument : fleet.arguments)
        if (std::ranges::none_of(own, [&](std::string_view begin) { return argument.starts_with(begin); }))
            out += fillBlanks(line, {{"A", quote(argument)}});
    return out;
}

std::string quotedForYaml(std::string_view text) { return yaml::quoteScalar(text); }

std::string quotedForCompose(std::string_view text)
{
    std::string doubled;
    for (const char c : text)
        doubled.append(c == '$' ? 2 : 1, c);
    return yaml::quoteScalar(doubled);
}

std::string quotedForShell(std::string_view text)
{
    const auto isPlain = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
            std::string_view("-_=.,/:@%+").find(c) != std::string_view::npos;
    };
    if (std::ranges::all_of(text, isPlain))
        return std::string(text);
    std::string out = "'";
    for (const char c : text)
        out += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return out + "'";
}

std::string numbersTo(std::size_t count)
{
    std::string out;
    for (std::size_t i = 1; i <= count; ++i)
        out.append(out.empty() ? "" : " ").append(std::to_string(i));
    return out;
}

bool areNumbered(const Fleet& fleet)
{
    for (std::size_t i = 0; i < fleet.size(); ++i)
        if (fleet.members[i].name != shared_detail::kindWord(fleet) + "-" + std::to_string(i + 1))
            return false;
    return true;
}

} // namespace halab::deploy

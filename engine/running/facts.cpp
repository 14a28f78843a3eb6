#include "running/facts.h"

#include "base/rfc3339.h"
#include "running/facts_reading.h"

#include <algorithm>

namespace halab::running {

namespace facts_detail {

/// Estimates the server's clock offset from its Date headers. The second in such a header began before the response
/// arrived, and ended after the request was sent. Returns std::nullopt if there is no consistent estimate.
std::optional<ClockRange> clockOf(const SeenServer& server)
{
    std::optional<ClockRange> out;
    for (const auto& [path, answer] : server.answers) {
        if (!answer.date)
            continue;
        const ClockRange range{.least = *answer.date - (answer.asked + answer.took),
            .most = *answer.date + std::chrono::seconds{1} - answer.asked};
        if (!out)
            out = range;
        out->least = std::max(out->least, range.least);
        out->most = std::min(out->most, range.most);
    }
    // The ranges do not overlap if a clock was set between two requests.
    return out && out->least <= out->most ? out : std::nullopt;
}

} // namespace facts_detail

std::optional<double> Notifications::delivered() const
{
    return attempts ? std::optional(attempts->all - attempts->failed) : std::nullopt;
}

std::optional<Metrics> metricsOf(
    const SeenServer& server, const std::set<std::string_view>& wanted, std::string_view path)
{
    const Answer* page = server.answer(path);
    if (page == nullptr || !page->isGood())
        return std::nullopt;
    Metrics out(page->body, wanted);
    return out.isWhole() ? std::optional(std::move(out)) : std::nullopt;
}

bool noteRead(bool isRead, const std::string& path, Facts& out)
{
    if (!isRead)
        out.unread.insert(path);
    return isRead;
}

std::optional<Time> readTime(const json::Value& value)
{
    const auto time = parseRfc3339(value.text());
    return time ? std::optional(time->instant) : std::nullopt;
}

std::map<std::string, std::string> readTexts(const json::Value& value)
{
    std::map<std::string, std::string> out;
    if (const auto* members = value.object())
        for (const auto& [name, text] : *members)
            out[name] = text.text();
    return out;
}

model::Labels readLabels(const json::Value& value)
{
    const auto texts = readTexts(value);
    return model::Labels::from({texts.begin(), texts.end()});
}

Facts factsOf(const SeenServer& server)
{
    Facts out;
    out.clock = facts_detail::clockOf(server);
    if (server.kind == deploy::Kind::Prometheus)
        readPrometheus(server, out);
    else if (server.kind == deploy::Kind::Alertmanager)
        readAlertmanager(server, out);
    return out;
}

} // namespace halab::running

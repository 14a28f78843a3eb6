#include "base/json.h"
#include "base/rfc3339.h"
#include "explain/cause_catalog.h"
#include "explain/report.h"

#include <utility>

namespace halab::explain {

namespace report_json_detail {

void write(json::Writer& out, std::string_view key, const std::vector<std::string>& texts)
{
    out.key(key).beginArray();
    for (const auto& text : texts)
        out.string(text);
    out.endArray();
}

void write(json::Writer& out, const Explanation& explanation)
{
    out.beginObject()
        .field("cause", explanation.cause)
        .field("cause_name", canonicalCauseName(explanation.cause))
        .field("expected", explanation.ruling.isExpected)
        .field("answer", explanation.ruling.answer)
        .field("because", explanation.ruling.because)
        .field("advice", explanation.ruling.advice);
    write(out, "excluded", explanation.excluded);
    write(out, "unknown", explanation.missing);
    out.endObject();
}

void write(json::Writer& out, const Story& story)
{
    out.beginObject()
        .field("receiver", story.target.receiver)
        .field("integration", story.target.integration)
        .field("group", story.target.group)
        .field("question", story.isQuestion())
        .field("alike", static_cast<std::int64_t>(story.alike))
        .field("uncertain", story.uncertain)
        .key("messages")
        .beginArray();
    for (const auto& message : story.messages)
        out.beginObject()
            .field("at", formatRfc3339Milli(message.at))
            .field("member", message.member)
            .field("group", message.group)
            .endObject();
    out.endArray().key("explanations").beginArray();
    for (const auto& explanation : story.explanations)
        write(out, explanation);
    out.endArray().key("moments").beginArray();
    for (const auto& moment : story.moments)
        out.beginObject()
            .field("at", formatRfc3339Milli(moment.at))
            .field("member", moment.member)
            .field("what", moment.what)
            .field("observed", moment.isObserved)
            .field("source", moment.how)
            .endObject();
    out.endArray().endObject();
}

/// Writes all top-level fields except the stories.
void writeHead(json::Writer& out, const Account& account, const std::vector<Trouble>& troubles)
{
    out.key("members").beginArray();
    for (const auto& [name, member] : account.members)
        out.beginObject()
            .field("name", name)
            .field("debug", member.tellsAll)
            .field("ahead_seconds", seconds(member.ahead))
            .endObject();
    out.endArray();
    write(out, "prometheus_servers", account.senders);
    out.key("problems").beginArray();
    for (const auto& trouble : troubles)
        out.beginObject()
            .field("cause", trouble.cause)
            .field("cause_name", canonicalCauseName(trouble.cause))
            .field("member", trouble.member)
            .field("answer", trouble.answer)
            .field("because", trouble.because)
            .field("advice", trouble.advice)
            .field("lines", static_cast<std::int64_t>(trouble.lines))
            .field("from", formatRfc3339Milli(trouble.from))
            .field("until", formatRfc3339Milli(trouble.until))
            .field("source", trouble.source.file + ":" + std::to_string(trouble.source.line))
            .endObject();
    out.endArray();
}

} // namespace report_json_detail

std::string JsonOfParts::add(const Account& account, const Part& part)
{
    if (part.count == 1)
        return writeJson(account);
    std::string text = part.number == 1 ? R"({"stories":[)" : "";
    for (const auto& story : account.stories) {
        json::Writer one;
        report_json_detail::write(one, story);
        text += (std::exchange(m_hasStory, true) ? "," : "") + one.take();
    }
    m_troubles.insert(m_troubles.end(), account.troubles.begin(), account.troubles.end());
    m_parts.push_back(part);
    if (part.number < part.count)
        return text;
    json::Writer out;
    report_json_detail::writeHead(out.beginObject(), account, m_troubles);
    out.key("parts").beginArray();
    for (const Part& one : m_parts)
        out.beginObject()
            .field("from", formatRfc3339Milli(one.from))
            .field("until", formatRfc3339Milli(one.until))
            .endObject();
    out.endArray().endObject();
    return std::move(text) + "]," + out.take().substr(1);
}

std::string writeJson(const Account& account)
{
    json::Writer out;
    report_json_detail::writeHead(out.beginObject(), account, account.troubles);
    out.key("stories").beginArray();
    for (const auto& story : account.stories)
        report_json_detail::write(out, story);
    out.endArray().endObject();
    return out.take();
}

} // namespace halab::explain

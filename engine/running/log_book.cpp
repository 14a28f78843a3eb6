#include "running/log_book.h"

#include "explain/links.h"
#include "explain/log_facts.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace halab::running {

namespace log_book_detail {

/// The fields of a log line that are shown in addition to its message.
constexpr std::array fieldsShown{"component", "receiver", "integration", "aggrGroup", "alerts", "attempts", "err"};

std::string levelOf(const explain::LogLine& line)
{
    auto level = line.text("level");
    std::ranges::transform(level, level.begin(), [](char c) { return c >= 'A' && c <= 'Z' ? char(c + 32) : c; });
    return level;
}

} // namespace log_book_detail

LogBook::LogBook(Owner owner, explain::LogEvents::Others others)
    : m_owner(std::move(owner))
    , m_events(std::move(others))
{
}

void LogBook::add(const std::string& log, std::string_view piece)
{
    auto& rest = m_rests[log];
    for (auto end = piece.find('\n'); end != std::string_view::npos; end = piece.find('\n')) {
        rest += piece.substr(0, end);
        addLine(log, rest);
        rest.clear();
        piece.remove_prefix(end + 1);
    }
    rest += piece;
    if (rest.size() > lineBytesMax)
        rest.clear();
}

void LogBook::addLine(const std::string& log, std::string_view line)
{
    auto& heading = m_headings[log];
    if (line.starts_with("==> ") && line.ends_with(" <==")) {
        heading = std::string(line) + "\n";
        return;
    }
    const auto text = heading + std::string(line);
    explain::eachSavedLine(text, [&](const explain::SavedLine& saved) {
        const auto name = m_owner(saved.origin, log);
        auto& member = m_members[name];
        if (!member.hasLog)
            member = {.hasLog = true, .isNamed = true, .from = saved.line.at, .until = saved.line.at};
        member.until = std::max(member.until, saved.line.at);
        member.tellsAll = member.tellsAll || saved.line.isDebug();
        addText(name, saved);
        auto fact = explain::readFact(saved.line);
        if (!fact)
            return;
        fact->member = name;
        fact->source.file = log;
        fact->source.line = ++m_last;
        fact->source.text = saved.text.substr(0, 1500);
        m_facts.push_back(std::move(*fact));
        if (m_facts.size() > factsMax)
            m_facts.pop_front();
    });
}

void LogBook::addText(const std::string& member, const explain::SavedLine& saved)
{
    Event event;
    event.at = saved.line.at;
    event.node = member;
    event.kind = kind::log;
    event.fields = {{"level", log_book_detail::levelOf(saved.line)}, {"msg", saved.line.text("msg")}};
    for (const char* key : log_book_detail::fieldsShown)
        if (auto value = saved.line.text(key); !value.empty())
            event.fields.emplace_back(key, std::move(value));
    m_lines.push_back(std::move(event));
    if (m_lines.size() > linesMax)
        m_lines.pop_front();
}

explain::Record LogBook::record() const
{
    explain::Record out;
    out.facts.assign(m_facts.begin(), m_facts.end());
    out.members = m_members;
    for (const auto& [log, rest] : m_rests)
        out.files.push_back(log);
    out.sort();
    return out;
}

bool LogBook::tellsAll(const std::string& member) const
{
    const auto found = m_members.find(member);
    return found != m_members.end() && found->second.tellsAll;
}

std::vector<Event> LogBook::takeEvents()
{
    std::vector<Event> out(std::make_move_iterator(m_lines.begin()), std::make_move_iterator(m_lines.end()));
    m_lines.clear();
    if (m_taken < m_last) {
        auto known = record();
        explain::joinFacts(known); // Fills in what one line omits from the other lines.
        for (const auto& fact : known.facts) {
            if (fact.source.line <= m_taken)
                continue;
            std::ranges::move(m_events.take(fact), std::back_inserter(out));
            // An nflog entry that arrives during the member's peer wait decides its flush. No log line reports this.
            if (fact.what == explain::What::EntryCame)
                if (auto decided = m_events.conclude(fact.member, fact.target.group, fact.at))
                    out.push_back(std::move(*decided));
        }
        m_taken = m_last;
    }
    std::ranges::stable_sort(out, {}, &Event::at);
    return out;
}

} // namespace halab::running

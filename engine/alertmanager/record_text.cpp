#include "alertmanager/record_text.h"

#include <array>
#include <cstdint>
#include <cstdio>
#include <string_view>

namespace halab::alertmanager {

namespace record_text {

/// Writes the fields of one protobuf message as text. Zero numbers and empty strings are omitted.
class Fields {
public:
    /// The legacy format is `timestamp:<seconds:1 > `, with a space after each field. The current one is
    /// `timestamp:{seconds:1}`, with spaces between fields.
    explicit Fields(bool isOld)
        : m_isOld(isOld)
    {
    }

    void number(std::string_view name, std::uint64_t value)
    {
        if (value != 0)
            add(name, std::to_string(value));
    }
    void words(std::string_view name, std::string_view value)
    {
        if (!value.empty())
            add(name, quoted(value));
    }
    void word(std::string_view name, std::string_view value) { add(name, value); }
    void message(std::string_view name, const Fields& value)
    {
        add(name, m_isOld ? "<" + value.m_text + ">" : "{" + value.m_text + "}");
    }
    void time(std::string_view name, const pb::Timestamp& value)
    {
        Fields parts(m_isOld);
        if (value.seconds() != 0)
            parts.add("seconds", std::to_string(value.seconds()));
        if (value.nanos() != 0)
            parts.add("nanos", std::to_string(value.nanos()));
        message(name, parts);
    }

    const std::string& text() const { return m_text; }
    Fields inner() const { return Fields(m_isOld); }

private:
    void add(std::string_view name, std::string_view value)
    {
        if (!m_isOld && !m_text.empty())
            m_text += ' ';
        m_text.append(name).append(":").append(value);
        if (m_isOld)
            m_text += ' ';
    }

    /// Quotes and escapes `value`. Control bytes become three octal digits. So do non-ASCII bytes in the legacy format;
    /// the current one leaves UTF-8 unchanged.
    std::string quoted(std::string_view value) const
    {
        std::string out = "\"";
        for (const char c : value) {
            const auto byte = static_cast<unsigned char>(c);
            if (c == '"' || c == '\\') {
                out += {'\\', c};
            } else if (c == '\n') {
                out += "\\n";
            } else if (byte < 0x20 || byte == 0x7f || (byte > 0x7f && m_isOld)) {
                std::array<char, 8> octal{};
                std::snprintf(octal.data(), octal.size(), "\\%03o", static_cast<unsigned>(byte));
                out += octal.data();
            } else {
                out += c;
            }
        }
        return out + '"';
    }

    bool m_isOld;
    std::string m_text;
};

void addMatcher(Fields& out, const pb::Matcher& matcher)
{
    static constexpr std::array<std::string_view, 4> types{"EQUAL", "REGEXP", "NOT_EQUAL", "NOT_REGEXP"};
    auto one = out.inner();
    const auto type = static_cast<std::size_t>(matcher.type());
    if (type > 0 && type < types.size())
        one.word("type", types.at(type));
    one.words("name", matcher.name());
    one.words("pattern", matcher.pattern());
    out.message("matchers", one);
}

} // namespace record_text

std::string recordText(const pb::MeshEntry& record, const Traits& traits)
{
    record_text::Fields all(!traits.countsLoggedAlerts);
    auto entry = all.inner(), receiver = all.inner();
    receiver.words("group_name", record.entry().receiver().group_name());
    receiver.words("integration", record.entry().receiver().integration());
    receiver.number("idx", record.entry().receiver().idx());
    entry.words("group_key", record.entry().group_key());
    entry.message("receiver", receiver);
    entry.time("timestamp", record.entry().timestamp());
    for (const auto hash : record.entry().firing_alerts())
        entry.number("firing_alerts", hash);
    for (const auto hash : record.entry().resolved_alerts())
        entry.number("resolved_alerts", hash);
    all.message("entry", entry);
    all.time("expires_at", record.expires_at());
    return all.text();
}

std::string recordText(const pb::MeshSilence& record, const Traits& traits)
{
    record_text::Fields all(!traits.countsLoggedAlerts);
    auto silence = all.inner();
    silence.words("id", record.silence().id());
    for (const auto& matcher : record.silence().matchers())
        record_text::addMatcher(silence, matcher);
    silence.time("starts_at", record.silence().starts_at());
    silence.time("ends_at", record.silence().ends_at());
    silence.time("updated_at", record.silence().updated_at());
    silence.words("created_by", record.silence().created_by());
    silence.words("comment", record.silence().comment());
    for (const auto& set : record.silence().matcher_sets()) {
        auto one = all.inner();
        for (const auto& matcher : set.matchers())
            record_text::addMatcher(one, matcher);
        silence.message("matcher_sets", one);
    }
    all.message("silence", silence);
    all.time("expires_at", record.expires_at());
    return all.text();
}

} // namespace halab::alertmanager

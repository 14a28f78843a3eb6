#include "alertmanager/record_text.h"

#include <array>
#include <cstdint>
#include <cstdio>
#include <string_view>

namespace halab::alertmanager {

namespace {

/// Writes the fields of one protobuf message as text. Zero numbers and empty strings are omitted.
class ProtoTextWriter {
public:
    /// If `isLegacyFormat`, the output looks like `timestamp:<seconds:1 > `, with a space after each field. Otherwise
    /// it looks like `timestamp:{seconds:1}`, with spaces only between fields.
    explicit ProtoTextWriter(bool isLegacyFormat)
        : m_isLegacyFormat(isLegacyFormat)
    {
    }

    void addNumber(std::string_view name, std::uint64_t value)
    {
        if (value != 0)
            add(name, std::to_string(value));
    }
    void addString(std::string_view name, std::string_view value)
    {
        if (!value.empty())
            add(name, quoted(value));
    }
    void addEnum(std::string_view name, std::string_view value) { add(name, value); }
    void addMessage(std::string_view name, const ProtoTextWriter& value)
    {
        add(name, m_isLegacyFormat ? "<" + value.m_text + ">" : "{" + value.m_text + "}");
    }
    void addTimestamp(std::string_view name, const pb::Timestamp& value)
    {
        ProtoTextWriter parts(m_isLegacyFormat);
        if (value.seconds() != 0)
            parts.add("seconds", std::to_string(value.seconds()));
        if (value.nanos() != 0)
            parts.add("nanos", std::to_string(value.nanos()));
        addMessage(name, parts);
    }

    const std::string& text() const { return m_text; }
    ProtoTextWriter makeNestedWriter() const { return ProtoTextWriter(m_isLegacyFormat); }

private:
    void add(std::string_view name, std::string_view value)
    {
        if (!m_isLegacyFormat && !m_text.empty())
            m_text += ' ';
        m_text.append(name).append(":").append(value);
        if (m_isLegacyFormat)
            m_text += ' ';
    }

    /// Quotes and escapes `value`. Control bytes other than newline become three-digit octal escapes. The legacy format
    /// also escapes non-ASCII bytes this way. The current format leaves UTF-8 unchanged.
    std::string quoted(std::string_view value) const
    {
        std::string out = "\"";
        for (const char c : value) {
            const auto byte = static_cast<unsigned char>(c);
            if (c == '"' || c == '\\') {
                out += {'\\', c};
            } else if (c == '\n') {
                out += "\\n";
            } else if (byte < 0x20 || byte == 0x7f || (byte > 0x7f && m_isLegacyFormat)) {
                std::array<char, 8> octal{};
                std::snprintf(octal.data(), octal.size(), "\\%03o", static_cast<unsigned>(byte));
                out += octal.data();
            } else {
                out += c;
            }
        }
        return out + '"';
    }

    bool m_isLegacyFormat;
    std::string m_text;
};

void addMatcher(ProtoTextWriter& out, const pb::Matcher& matcher)
{
    static constexpr std::array<std::string_view, 4> types{"EQUAL", "REGEXP", "NOT_EQUAL", "NOT_REGEXP"};
    auto nested = out.makeNestedWriter();
    const auto type = static_cast<std::size_t>(matcher.type());
    if (type > 0 && type < types.size())
        nested.addEnum("type", types.at(type));
    nested.addString("name", matcher.name());
    nested.addString("pattern", matcher.pattern());
    out.addMessage("matchers", nested);
}

} // namespace

std::string formatGossipRecord(const pb::MeshEntry& record, const Traits& traits)
{
    ProtoTextWriter root(!traits.logsAlertCounts);
    auto entry = root.makeNestedWriter(), receiver = root.makeNestedWriter();
    receiver.addString("group_name", record.entry().receiver().group_name());
    receiver.addString("integration", record.entry().receiver().integration());
    receiver.addNumber("idx", record.entry().receiver().idx());
    entry.addString("group_key", record.entry().group_key());
    entry.addMessage("receiver", receiver);
    entry.addTimestamp("timestamp", record.entry().timestamp());
    for (const auto hash : record.entry().firing_alerts())
        entry.addNumber("firing_alerts", hash);
    for (const auto hash : record.entry().resolved_alerts())
        entry.addNumber("resolved_alerts", hash);
    root.addMessage("entry", entry);
    root.addTimestamp("expires_at", record.expires_at());
    return root.text();
}

std::string formatGossipRecord(const pb::MeshSilence& record, const Traits& traits)
{
    ProtoTextWriter root(!traits.logsAlertCounts);
    auto silence = root.makeNestedWriter();
    silence.addString("id", record.silence().id());
    for (const auto& matcher : record.silence().matchers())
        addMatcher(silence, matcher);
    silence.addTimestamp("starts_at", record.silence().starts_at());
    silence.addTimestamp("ends_at", record.silence().ends_at());
    silence.addTimestamp("updated_at", record.silence().updated_at());
    silence.addString("created_by", record.silence().created_by());
    silence.addString("comment", record.silence().comment());
    for (const auto& set : record.silence().matcher_sets()) {
        auto nested = root.makeNestedWriter();
        for (const auto& matcher : set.matchers())
            addMatcher(nested, matcher);
        silence.addMessage("matcher_sets", nested);
    }
    root.addMessage("silence", silence);
    root.addTimestamp("expires_at", record.expires_at());
    return root.text();
}

} // namespace halab::alertmanager

#include "alertmanager/json/json_body.h"

#include "alertmanager/json/json_syntax.h"
#include "base/ascii.h"
#include "base/json.h"

namespace halab::alertmanager::api {

JsonBody::JsonBody(std::string_view body, const Traits& traits)
{
    constexpr std::size_t bytesOfValue = 16; // A rough average for alerts.
    m_values.reserve(body.size() / bytesOfValue + 1);
    if (const auto read = readJson(body, traits.readsJsonV2, *this); !read)
        m_complaint = read.error().message;
}

std::size_t JsonBody::begin()
{
    m_values.emplace_back();
    return m_values.size() - 1;
}

void JsonBody::end(std::size_t value, JsonValue::Kind kind, std::string_view written)
{
    auto& it = m_values[value];
    it.m_kind = kind;
    it.m_size = static_cast<std::uint32_t>(m_values.size() - value);
    it.m_text = written;
}

void JsonBody::add(std::string_view written, bool isPlain)
{
    auto& value = m_values.emplace_back();
    value.m_kind = JsonValue::Kind::String;
    value.m_text = written;
    if (isPlain)
        return;
    const std::string_view quoted(written.data() - 1, written.size() + 2);
    value.m_text = m_texts.emplace_back(json::parseAsGo(quoted).value_or(json::Value()).text());
}

bool isField(std::string_view member, std::string_view field)
{
    if (member == field)
        return true;
    for (const char c : field) {
        if (member.empty())
            return false;
        std::size_t size = 1;
        auto letter = lowerAscii(member.front());
        if (member.starts_with("\xc5\xbf")) {
            letter = 's';
            size = 2;
        } else if (member.starts_with("\xe2\x84\xaa")) {
            letter = 'k';
            size = 3;
        }
        if (letter != lowerAscii(c))
            return false;
        member.remove_prefix(size);
    }
    return member.empty();
}

std::string goKind(const JsonValue& value)
{
    if (value.isString())
        return "string";
    if (value.isBoolean())
        return "bool";
    if (value.isArray())
        return "array";
    return value.isObject() ? "object" : "number";
}

} // namespace halab::alertmanager::api

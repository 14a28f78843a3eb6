#include "alertmanager/json/json_body.h"

#include "alertmanager/json/json_syntax.h"
#include "base/ascii.h"
#include "base/json.h"

namespace halab::alertmanager::api {

JsonBody::JsonBody(std::string_view body, const Traits& traits)
{
    constexpr std::size_t bytesPerValue = 16; // A rough average for alerts.
    m_values.reserve(body.size() / bytesPerValue + 1);
    if (const auto parsed = readJson(body, traits.usesJsonV2, *this); !parsed)
        m_error = parsed.error().message;
}

std::size_t JsonBody::beginValue()
{
    m_values.emplace_back();
    return m_values.size() - 1;
}

void JsonBody::endValue(std::size_t index, JsonValue::Kind kind, std::string_view rawText)
{
    auto& entry = m_values[index];
    entry.m_kind = kind;
    entry.m_subtreeSize = static_cast<std::uint32_t>(m_values.size() - index);
    entry.m_text = rawText;
}

void JsonBody::addString(std::string_view rawText, bool isPlain)
{
    auto& value = m_values.emplace_back();
    value.m_kind = JsonValue::Kind::String;
    value.m_text = rawText;
    if (isPlain)
        return;
    const std::string_view quoted(rawText.data() - 1, rawText.size() + 2);
    value.m_text = m_decodedStrings.emplace_back(json::parseAsGo(quoted).value_or(json::Value()).text());
}

bool matchesGoField(std::string_view member, std::string_view field)
{
    if (member == field)
        return true;
    for (const char c : field) {
        if (member.empty())
            return false;
        std::size_t size = 1;
        auto folded = lowerAscii(member.front());
        if (member.starts_with("\xc5\xbf")) {
            folded = 's';
            size = 2;
        } else if (member.starts_with("\xe2\x84\xaa")) {
            folded = 'k';
            size = 3;
        }
        if (folded != lowerAscii(c))
            return false;
        member.remove_prefix(size);
    }
    return member.empty();
}

std::string goKindName(const JsonValue& value)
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
